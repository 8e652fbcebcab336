package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.SimulatedCluster.onKey;
import static io.gossip.shareddata.raft.SimulatedCluster.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.message.CommitNotices;
import io.gossip.shareddata.raft.message.ControlMessage;
import io.gossip.shareddata.raft.message.TermWitness;
import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Caller;
import io.gossip.shareddata.raft.model.Operation.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a call costs in messages, and when a read may skip the round of heartbeats. */
class MessageCountTest {
  private static final Operation GET = onKey(Kind.GET, "k0");
  private static final int CALLS = 200;

  private SimulatedCluster cluster = new SimulatedCluster(1);
  private final List<ControlMessage> sent = new ArrayList<>();

  private List<Node> settled(int count) {
    List<Node> nodes = cluster.settled(count, 1);
    cluster.ask(nodes.get(0), GET);
    cluster.network.delay = 1;
    cluster.network.observer =
        bytes -> {
          // Pings are not control messages, but are counted too.
          ControlMessage.Envelope envelope = ControlMessage.decode(bytes);
          sent.add(envelope == null ? null : envelope.message());
        };
    return nodes;
  }

  /** Rounding removes the periodic heartbeats. */
  private long messagesPerCall(Node caller, Operation operation) {
    sent.clear();
    for (int i = 0; i < CALLS; i++) {
      cluster.ask(caller, operation);
    }
    return Math.round((double) sent.size() / CALLS);
  }

  @Test
  void aPutTakesSixMessages() {
    assertEquals(6, messagesPerCall(settled(3).get(1), put("k", 10)));
  }

  @Test
  void writesThatArriveTogetherShareOneRoundAndKeepTheirOwnOutcomes() {
    Node caller = settled(3).get(1);
    long start = cluster.network.now();

    List<Long> counts =
        Stream.generate(() -> caller.consensus.ask(SimulatedCluster.INCREMENT, 10_000))
            .limit(3)
            .toList()
            .stream()
            .map(call -> cluster.await(call).number())
            .toList();

    assertEquals(List.of(2L, 3L, 4L), counts);
    assertEquals(4, cluster.network.now() - start, "four hops of 1 ms");
  }

  @Test
  void aReleaseAndTheNextRequestShareOneRound() {
    Node caller = settled(3).get(1);
    Operation lock = Operation.of(Kind.LOCK, "l", Bytes.EMPTY);
    cluster.ask(caller, lock);
    long start = cluster.network.now();

    var _ = caller.consensus.ask(Operation.unlock("l", lastRequest().caller().number()), 10_000);

    assertTrue(cluster.await(caller.consensus.ask(lock, 10_000)).done());
    assertEquals(4, cluster.network.now() - start, "four hops of 1 ms");
  }

  @Test
  void grantsOfOneLockThatArriveTogetherHaveDifferentTokens() {
    Node caller = settled(3).get(1);
    Operation lock = Operation.of(Kind.LOCK, "l", Bytes.EMPTY);
    cluster.ask(caller, lock);
    Caller first = lastRequest().caller();

    var unused = caller.consensus.ask(Operation.unlock("l", first.number()), 10_000);
    var second = caller.consensus.ask(lock, 10_000);
    unused = caller.consensus.ask(Operation.unlock("l", first.number() + 2), 10_000);
    var third = caller.consensus.ask(lock, 10_000);

    assertTrue(cluster.await(second).done());
    assertTrue(cluster.await(third).number() > second.join().number());
  }

  private Operation lastRequest() {
    return sent.stream()
        .filter(ControlMessage.Request.class::isInstance)
        .map(message -> ((ControlMessage.Request) message).operation())
        .reduce((earlier, later) -> later)
        .orElseThrow();
  }

  @Test
  void idleFollowersApplyTheLastWriteWithoutWaitingForAHeartbeat() {
    List<Node> nodes = settled(3);
    cluster.ask(nodes.get(0), put("last", 7));

    cluster.network.run(CommitNotices.DELAY_MILLIS + 2);

    for (Node node : nodes) {
      assertTrue(node.consensus.status().state().look(onKey(Kind.GET, "last")).done());
    }
  }

  @Test
  void onlyAVoterOfThreeReadsWithTwoMessages() {
    List<Node> nodes = settled(4);

    assertEquals(2, messagesPerCall(nodes.get(1), GET));
    assertEquals(6, messagesPerCall(nodes.get(3), GET));
  }

  @Test
  void twoOfFiveVotersDoNotConfirmARead() {
    cluster = new SimulatedCluster(1, SimulatedNodes.settings(1, 5, 10_000, Long.MAX_VALUE));

    assertEquals(10, messagesPerCall(settled(5).get(1), GET));
  }

  @Test
  void aDeposedLeaderDoesNotAnswerAVoterThatHasMovedOn() {
    List<Node> nodes = settled(3);
    Node deposed = nodes.get(0);
    Node voter = nodes.get(1);
    TermWitness before = voter.consensus.status().witness();
    deposed.pause(60_000);
    cluster.ask(voter, put("k0", 1));
    assertTrue(deposed.consensus.status().leads());

    assertFalse(answers(deposed, voter.consensus.status().witness()));
    assertTrue(answers(deposed, before), "a read that was invoked before the election is valid");
  }

  @Test
  void aWitnessMustBeAnotherVoterOfTheSameGroup() {
    List<Node> nodes = settled(3);
    Node leader = nodes.get(0);
    TermWitness valid = nodes.get(1).consensus.status().witness();
    Group other = new Group(1, 3, 5, "other", valid.group().first());
    Endpoint replaced = new Endpoint(valid.replica().node(), 99);

    assertTrue(answers(leader, valid));
    assertFalse(answers(leader, leader.consensus.status().witness()));
    assertFalse(answers(leader, new TermWitness(other, valid.replica(), valid.term())));
    assertFalse(answers(leader, new TermWitness(valid.group(), replaced, valid.term())));
  }

  /** Whether the node responds to a read without hearing from any other node. */
  private boolean answers(Node leader, TermWitness witness) {
    sent.clear();
    leader.consensus.received(new ControlMessage.Request(GET, 1, witness).encode("caller").done());
    return sent.stream().anyMatch(ControlMessage.Response.class::isInstance);
  }
}
