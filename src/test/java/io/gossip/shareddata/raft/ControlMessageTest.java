package io.gossip.shareddata.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.data.DataCopy;
import io.gossip.shareddata.raft.message.BootstrapPaxos;
import io.gossip.shareddata.raft.message.BootstrapPaxos.Ballot;
import io.gossip.shareddata.raft.message.ControlMessage;
import io.gossip.shareddata.raft.message.TermWitness;
import io.gossip.shareddata.raft.model.ByteWriter;
import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Operation;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** The wire format stays compatible with released nodes. */
class ControlMessageTest {
  @ParameterizedTest
  @CsvFileSource(resources = "released-messages.csv")
  void releasedMessagesKeepTheirBytes(String type, String hex) {
    ControlMessage.Envelope read = ControlMessage.decode(Bytes.ofHex(hex));
    assertEquals(type.replaceFirst("/.*", ""), read.message().getClass().getSimpleName());
    assertEquals(hex, read.message().encode(read.from()).done().hex());
  }

  @Test
  void newFieldsAreAppended() {
    Ballot ballot = new Ballot(2, 1, "a");
    BootstrapPaxos.Vote vote = new BootstrapPaxos.Vote(ballot, Ballot.NONE, null);
    GroupView view = GroupView.of(new Group(1, 1, 5, "a", List.of("a")));
    Operation put = SimulatedCluster.put("k", 1);
    assertExtends(new ControlMessage.Leaving(false), new ControlMessage.Leaving(true));
    Group group = new Group(1, 3, 5, "a", List.of("a"));
    assertExtends(
        new ControlMessage.Request(put, 1, null),
        new ControlMessage.Request(put, 1, new TermWitness(group, new Endpoint("b", 2), 7)));
    assertExtends(
        new ControlMessage.Propose(ballot, null, null, false),
        new ControlMessage.Propose(ballot, null, view, true));
    assertExtends(
        new ControlMessage.Promise(vote, null),
        new ControlMessage.Promise(vote, new DataCopy.Position(1, 7)));
  }

  private static void assertExtends(ControlMessage released, ControlMessage current) {
    assertTrue(current.encode("a").done().hex().startsWith(released.encode("a").done().hex()));
    assertEquals(released, ControlMessage.decode(released.encode("a").done()).message());
    assertEquals(current, ControlMessage.decode(current.encode("a").done()).message());
  }

  @Test
  void theDataIdSurvivesTheEncodingWhateverTheFounderIsCalled() {
    for (long dataId : new long[] {5, 9}) {
      Group group = new Group(2, 1, 9, "a/1\n/2@0f", List.of("b"), dataId);
      ControlMessage sent = new ControlMessage.View(GroupView.of(group), null);
      assertEquals(sent, ControlMessage.decode(sent.encode("a").done()).message());
    }
  }

  @Test
  void unknownTypesAreIgnored() {
    assertNull(ControlMessage.decode(new ByteWriter().number(99).text("a").done()));
  }
}
