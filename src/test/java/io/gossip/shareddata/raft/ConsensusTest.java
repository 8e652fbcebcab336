package io.gossip.shareddata.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.model.Held;
import io.gossip.shareddata.raft.model.Later;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.model.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Nodes that form a Raft group, lose voters and continue. */
class ConsensusTest {
  private final SimulatedNodes network =
      new SimulatedNodes(7, SimulatedNodes.settings(1, 3, 10_000, Long.MAX_VALUE));
  private final List<SimulatedNodes.Node> nodes = new ArrayList<>();

  private void start(int size) {
    for (int i = 0; i < size; i++) {
      nodes.add(network.start("n" + i));
    }
  }

  private Outcome ask(SimulatedNodes.Node node, Operation operation) {
    CompletableFuture<Outcome> outcome = node.consensus.ask(operation, 10_000);
    network.runUntil(11_000, outcome::isDone);
    return outcome.join();
  }

  private static Operation add(long number) {
    return Operation.add("c", number);
  }

  /** Code that is tested on one node often does not wait for a write before it reads. */
  @Test
  void aSoleVoterServesAReadAfterTheWritesThatPrecedeIt() {
    SimulatedCluster single = new SimulatedCluster(1);
    SimulatedNodes.Node node = single.settled(1, 0).get(0);
    Later.ignore(node.consensus.ask(SimulatedCluster.put("k", 1), 10_000));
    assertEquals(1, single.size(node));
  }

  @Test
  void aGroupGrowsToThreeVotersAndSurvivesItsLeader() {
    start(3);
    assertEquals(1, ask(nodes.get(1), add(1)).number());
    assertEquals(3, ask(nodes.get(2), add(2)).number());
    network.run(2_000);
    assertEquals(3, nodes.get(0).consensus.status().group().voters().size());
    assertEquals(3, ask(nodes.get(2), Operation.of(Kind.COUNT, "c", Bytes.EMPTY)).number());
    SimulatedNodes.Node leader =
        nodes.stream().filter(n -> n.consensus.status().leads()).findFirst().get();
    network.kill(leader);
    nodes.remove(leader);
    long start = network.now();
    assertEquals(5, ask(nodes.get(0), add(2)).number());
    assertTrue(network.now() - start < 1_000, "took " + (network.now() - start));
  }

  private SimulatedNodes.Node leader() {
    return nodes.stream().filter(node -> node.consensus.status().leads()).findFirst().orElseThrow();
  }

  private static Operation entry(Kind kind) {
    return Operation.of(kind, "m", Bytes.ofText("k")).with(Bytes.ofText("v"));
  }

  @Test
  void anEntryKeepsItsTtlWhenTheClockIsSet() {
    start(1);
    ask(nodes.get(0), entry(Kind.PUT).withTtl(60_000));
    leader().clockAhead = 3_600_000;
    ask(nodes.get(0), add(1));
    network.run(30_000);
    assertTrue(ask(nodes.get(0), entry(Kind.GET)).done(), "ended too early");
    leader().clockAhead = 0;
    network.run(31_000);
    assertFalse(ask(nodes.get(0), entry(Kind.GET)).done(), "ended too late");
  }

  @Test
  void anEntryExpiresOnTimeAlthoughAnEarlierLeadersClockWasAhead() {
    start(3);
    ask(nodes.get(0), add(1));
    network.run(2_000);
    SimulatedNodes.Node first = leader();
    first.clockAhead = 3_600_000;
    ask(first, entry(Kind.PUT).withTtl(60_000));
    network.kill(first);
    nodes.remove(first);
    ask(nodes.get(0), add(1));
    network.run(61_000);
    assertFalse(ask(nodes.get(0), entry(Kind.GET)).done(), "ended too late");
  }

  @Test
  void aWaiterThatWasDeclaredFailedStillGetsItsLock() {
    start(4);
    ask(nodes.get(0), add(1));
    network.run(2_000);
    CompletableFuture<Held> first = nodes.get(0).consensus.lock("l", 1_000);
    assertTrue(network.runUntil(2_000, first::isDone));
    SimulatedNodes.Node waits = nodes.get(3);
    CompletableFuture<Held> second = waits.consensus.lock("l", Long.MAX_VALUE);
    network.run(1_000);
    network.cut(List.of(waits));
    network.run(2 * SimulatedNodes.SILENT_MILLIS);
    network.heal();
    network.run(2_000);
    assertFalse(second.isDone());
    Later.ignore(nodes.get(0).consensus.unlock(first.join()));
    assertTrue(network.runUntil(10_000, second::isDone), "the lock is free and nobody gets it");
    assertTrue(second.join().fence() > first.join().fence());
  }
}
