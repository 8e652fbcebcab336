package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.SimulatedCluster.INCREMENT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.model.Outcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Voters whose disks are full, hang or are slow. */
class DiskFaultTest {
  private static final int ENTRIES = 10;

  private final SimulatedCluster cluster = new SimulatedCluster(1);
  private final SimulatedNodes network = cluster.network;

  private static void stall(Node node, boolean hangs) {
    node.disk.hangs = hangs;
    node.disk.full = !hangs;
  }

  private static void repair(Node node) {
    node.disk.hangs = false;
    node.disk.full = false;
  }

  @ParameterizedTest(name = "node {0}, hangs: {1}")
  @CsvSource({"0, false", "0, true", "1, false", "1, true"})
  void anIdleClusterNoticesTheDiskAndItsRepair(int index, boolean hangs) {
    List<Node> nodes = cluster.durable(3, ENTRIES);
    Node voter = nodes.get(index);
    stall(voter, hangs);
    network.run(11_000);

    assertNotNull(voter.consensus.status().storageProblem());
    for (Node node : nodes) {
      assertEquals(List.of(voter.self()), node.consensus.status().idleVoters());
      assertEquals(0, node.consensus.status().failuresTolerated());
      assertNull(node.consensus.status().problem());
      cluster.ask(node, INCREMENT);
    }

    repair(voter);
    network.run(3_000);
    assertNull(voter.consensus.status().storageProblem());
    nodes.forEach(node -> assertEquals(1, node.consensus.status().failuresTolerated()));
  }

  @ParameterizedTest(name = "node {0}, hangs: {1}")
  @CsvSource({"0, false", "0, true", "1, false", "1, true"})
  @LongSimulation
  void aVoterThatCannotWriteIsReplaced(int index, boolean hangs) {
    List<Node> nodes = cluster.durable(4, ENTRIES);
    List<String> voters = nodes.get(0).consensus.status().group().voterNodes();
    Node voter = nodes.stream().filter(node -> voters.contains(node.self())).toList().get(index);
    stall(voter, hangs);
    network.run(15_000);

    for (Node node : nodes) {
      assertFalse(node.consensus.status().group().voterNodes().contains(voter.self()));
      assertEquals(1, node.consensus.status().failuresTolerated());
    }
    repair(voter);
    network.run(3_000);
    cluster.assertIntact(ENTRIES);
  }

  @ParameterizedTest(name = "hangs: {0}, the other node has a directory: {1}")
  @CsvSource({"false, false", "true, false", "false, true", "true, true"})
  void aSoleVoterSharesItsSeatWithNobodyAfterARepair(boolean hangs, boolean durable) {
    Node voter = cluster.durable(1, ENTRIES).get(0);
    network.start("other", durable ? new SimulatedDisk(network) : null);
    network.run(2_000);
    stall(voter, hangs);
    network.run(11_000);

    repair(voter);

    assertFalse(
        network.runUntil(
            10_000,
            () -> !voter.consensus.status().group().voterNodes().equals(List.of(voter.self()))));
    cluster.assertIntact(ENTRIES);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void oneStalledAndOneStoppedVoterAreAnOutageThatEndsWithTheRepair(boolean hangs) {
    List<Node> nodes = cluster.durable(3, ENTRIES);
    stall(nodes.get(1), hangs);
    cluster.ask(nodes.get(0), INCREMENT);
    cluster.leave(List.of(nodes.get(2)));
    network.run(6_000);

    for (Node node : network.up()) {
      String problem = node.consensus.status().problem();
      assertTrue(problem.contains("the disks of [" + nodes.get(1).self() + "]"), problem);
    }
    repair(nodes.get(1));
    cluster.assertIntact(ENTRIES);
    network.up().forEach(node -> assertNull(node.consensus.status().problem()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anOperatorCanRecoverFromThatOutage(boolean hangs) {
    List<Node> nodes = cluster.durable(3, ENTRIES);
    Node survivor = nodes.get(0);
    stall(nodes.get(1), hangs);
    cluster.ask(survivor, INCREMENT);
    cluster.kill(List.of(nodes.get(2)));
    network.run(6_000);

    cluster.await(survivor.consensus.recover(15_000));

    for (Node node : network.up()) {
      assertEquals(ENTRIES, cluster.size(node));
    }
    repair(nodes.get(1));
    network.run(15_000);
    network.up().forEach(node -> assertNull(node.consensus.status().conflict()));
  }

  @Test
  void aFullDiskDoesNotHoldUpTheFirstGroup() {
    List<Node> nodes =
        LongStream.range(0, 4).mapToObj(i -> cluster.startOn(new SimulatedDisk(network))).toList();
    network.run(100);
    nodes.get(0).disk.full = true;

    assertEquals(1, cluster.ask(nodes.get(0), INCREMENT).number());
  }

  @ParameterizedTest(name = "{0} ms per flush, and {1} ms per message")
  @CsvSource({"100, 1", "600, 1", "1200, 1", "1, 200", "300, 200"})
  @LongSimulation
  void slowNodesThatAllCallAtOnceAgreeOnAFirstGroup(long flushMillis, long networkMillis) {
    for (long seed = 0; seed < 10; seed++) {
      SimulatedCluster slow = new SimulatedCluster(seed);
      slow.network.minDelay = networkMillis;
      for (int i = 0; i < 3; i++) {
        SimulatedDisk disk = new SimulatedDisk(slow.network);
        disk.minLatency = flushMillis;
        slow.startOn(disk);
      }
      long timeout = 25 * flushMillis + 50 * networkMillis;

      List<CompletableFuture<Outcome>> calls =
          slow.network.up().stream().map(node -> node.consensus.ask(INCREMENT, timeout)).toList();

      assertEquals(1 + 2 + 3, calls.stream().mapToLong(call -> slow.await(call).number()).sum());
    }
  }

  /** A vote takes two flushes, the first entry of the term one, and the write one more. */
  @ParameterizedTest
  @ValueSource(longs = {100, 300, 600, 1_200})
  @LongSimulation
  void anElectionOnSlowDisksTakesFewFlushes(long flushMillis) {
    for (long seed = 0; seed < 10; seed++) {
      SimulatedCluster slow = new SimulatedCluster(seed);
      List<Node> nodes = slow.durable(3, 1);
      nodes.forEach(node -> node.disk.minLatency = flushMillis);
      for (int i = 0; i < 8; i++) {
        slow.await(nodes.get(1).consensus.ask(INCREMENT, 60_000));
      }
      // The sudden slowdown may have caused elections, whose timers are still running.
      slow.network.run(20_000);
      Node leader =
          nodes.stream().filter(node -> node.consensus.status().leads()).findFirst().orElseThrow();
      long term = leader.consensus.status().witness().term();
      var _ = leader.consensus.ask(INCREMENT, 10_000);
      slow.network.run(slow.network.random.nextLong(2 * flushMillis));

      slow.network.kill(leader);
      long start = slow.network.now();
      Node caller = slow.network.up().get(0);
      slow.await(caller.consensus.ask(INCREMENT, 60_000));

      long millis = slow.network.now() - start;
      assertTrue(millis < 1_000 + 10 * flushMillis, "seed " + seed + ": " + millis + " ms");
      assertTrue(caller.consensus.status().witness().term() <= term + 2, "seed " + seed);
    }
  }
}
