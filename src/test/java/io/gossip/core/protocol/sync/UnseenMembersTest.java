package io.gossip.core.protocol.sync;

import static io.gossip.core.protocol.Fixture.FIRST;
import static io.gossip.core.protocol.Fixture.SECOND;
import static io.gossip.core.protocol.MemberLists.address;
import static io.gossip.core.protocol.MemberLists.foreignNode;
import static io.gossip.core.protocol.MemberLists.memberList;
import static io.gossip.core.protocol.MemberLists.peerNode;
import static io.gossip.member.MemberState.ALIVE;
import static io.gossip.member.MemberState.DEAD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.PushPull;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.MemberChange;
import io.gossip.core.protocol.MemberRecord;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.member.Bytes;
import io.gossip.member.Evidence;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.internal.EventReasons;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a restarted peer accounts for the members of its previous run. */
class UnseenMembersTest {
  /** The longest suspicion in a small LAN cluster, in probe intervals. */
  private static final int PATIENCE = 24;

  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final UnseenMembers unseen = peer.rules.unseen();

  private void remember(String... names) {
    for (String name : names) {
      unseen.remember(
          new MemberRecord(
              name, address(99), Bytes.EMPTY, Fixture.PLAIN, 3, ALIVE, 0, Double.NaN, 0));
    }
  }

  private void probe(int intervals) {
    for (int i = 0; i < intervals; i++) {
      out.streams.clear();
      unseen.due(peer.now, out);
    }
  }

  private void respond(GossipMessage response) {
    peer.rules.client().answered(peer.now, out.streams.get(0).token(), response, out);
  }

  private List<String> asked() {
    return out.streams.stream().map(stream -> ((PushPull) stream.request()).about()).toList();
  }

  private MemberChange onlyChangeAfter(int intervals) {
    probe(intervals - 1);
    assertEquals(List.of(), out.changes);
    probe(1);
    assertEquals(1, out.changes.size());
    return out.changes.get(0);
  }

  @Test
  void onlyLivePeersAreAskedAndOnlyAboutMissingMembers() {
    remember("lost", "serf", "absent");
    peer.add("serf", SECOND, ALIVE, 1, Bytes.EMPTY);
    peer.core.members().become(peer.ours("failed", 3), DEAD, peer.now);
    peer.core.members().announced(peer.core.self().entry(), true);
    assertEquals(List.of("absent", "lost"), unseen.names());
    probe(1);
    assertEquals(List.of(), asked());
    peer.ours("peer", 1);
    probe(1);
    assertEquals(List.of("absent", "lost"), asked());
    assertEquals(FIRST, out.streams.get(0).to());
    peer.core.self().leaving(true);
    probe(1);
    assertEquals(List.of(), asked());
  }

  @Test
  void sixteenMembersAreAskedAboutPerIntervalInTurn() {
    for (int i = 10; i < 28; i++) {
      remember("m" + i);
      peer.ours("peer" + i, i);
    }
    probe(1);
    assertEquals(16, asked().size());
    probe(1);
    assertEquals(List.of("m26", "m27", "m10"), asked().subList(0, 3));
  }

  @ParameterizedTest
  @CsvSource({NodeState.DEAD + ", DEAD, FAILED", NodeState.LEFT + ", LEFT, LEAVE"})
  void aReportedDepartureIsListedButNotGossiped(
      int reported, MemberState state, MemberEventType event) {
    remember("lost");
    peer.ours("peer", 1);
    probe(1);
    respond(
        memberList(
            foreignNode("unasked", SECOND, reported), foreignNode("lost", address(99), reported)));
    MemberRecord gone =
        new MemberRecord(
            "lost", address(99), Bytes.EMPTY, Fixture.PLAIN, 3, state, peer.now, Double.NaN, 0);
    assertEquals(
        List.of(new MemberChange(event, gone, EventReasons.AFTER_RESTART, Evidence.of("", FIRST))),
        out.changes);
    assertEquals(state, peer.layerDoor().state("lost"));
    assertEquals(List.of(), unseen.names());
    assertTrue(peer.core.queuesEmpty());
  }

  @Test
  void aLateReportDoesNotAffectAMemberThatHasReturned() {
    remember("lost");
    peer.ours("peer", 1);
    probe(1);
    peer.ours("lost", 99);
    respond(memberList(foreignNode("lost", address(99), NodeState.DEAD)));
    assertEquals(List.of(), out.changes);
    assertEquals(ALIVE, peer.layerDoor().state("lost"));
  }

  @Test
  void aLonePeerListsTheMemberAsFailedAfterTheLongestSuspicion() {
    remember("lost");
    MemberChange change = onlyChangeAfter(PATIENCE + 1);
    assertEquals(MemberEventType.FAILED, change.type());
    assertEquals(Evidence.NONE, change.evidence());
  }

  @Test
  void theWaitRestartsAtTheFirstContact() {
    remember("lost", "peer");
    probe(10);
    peer.ours("peer", 1);
    probe(1);
    assertEquals(MemberEventType.FAILED, onlyChangeAfter(PATIENCE + 1).type());
  }

  @Test
  void theWaitRestartsWhenAPeerListsTheMemberAsAlive() {
    remember("lost", "peer");
    peer.ours("peer", 1);
    probe(10);
    respond(memberList(peerNode("lost", address(99))));
    assertEquals(MemberEventType.FAILED, onlyChangeAfter(PATIENCE + 1).type());
  }

  @Test
  void aMemberCountsAsReplacedIfANewcomerTakesItsPlace() {
    remember("lost", "peer");
    peer.ours("peer", 1);
    unseen.replaceWith(() -> true);
    probe(1);
    MemberChange change = onlyChangeAfter(PATIENCE + 1);
    assertEquals(MemberEventType.REAP, change.type());
    assertEquals(EventReasons.REPLACED, change.reason());
    assertNull(peer.layerDoor().state("lost"));
    assertEquals(List.of(), unseen.names());
  }

  @Test
  void aMemberCountsAsReplacedIfAllPresentMembersAreNew() {
    remember("lost", "failed");
    peer.add("failed", FIRST, DEAD, 1, Bytes.EMPTY);
    peer.ours("new", 2);
    probe(1);
    assertEquals(MemberEventType.REAP, onlyChangeAfter(PATIENCE + 1).type());
  }
}
