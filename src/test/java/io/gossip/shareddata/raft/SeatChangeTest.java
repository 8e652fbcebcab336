package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.SimulatedCluster.HANDOVER_MILLIS;
import static io.gossip.shareddata.raft.model.Later.ignore;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.shareddata.raft.SimulatedNodes.Node;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A change of the voters that a directory has forgotten, or that overlaps a change of leader. */
class SeatChangeTest {
  private final SimulatedCluster cluster = new SimulatedCluster(1);
  private final SimulatedNodes network = cluster.network;

  @ParameterizedTest(name = "the directory has a replica: {0}; it starts {1} ms late")
  @CsvSource({"false, 0", "false, 5000", "true, 0", "true, 5000"})
  void aSoleVoterWhoseDirectoryPredatesItsSeatIsReportedAndRecovered(
      boolean hasReplica, long lateMillis) {
    Node first = cluster.durable(1, 10).get(0);
    Node second = cluster.startOn(new SimulatedDisk(network));
    if (!hasReplica) {
      network.breakBothWays(first, second);
    }
    network.run(2_000);
    SimulatedDisk backup = second.disk.copy();
    network.repairLinks();
    cluster.await(first.consensus.decommission(HANDOVER_MILLIS));
    cluster.kill(List.of(first));
    Node learner = cluster.startOn(first.disk);
    cluster.write(learner, "later", 5);
    network.run(2_000);
    assertEquals(List.of(second.self()), learner.consensus.status().group().voterNodes());

    // After its own restart, the learner cannot tell what the voter has acknowledged.
    cluster.kill(network.up());
    learner = cluster.startOn(first.disk);
    network.run(lateMillis);
    assertEquals(second.self(), cluster.startOn(backup).self());
    network.run(20_000);

    assertNotNull(learner.consensus.status().problem());
    cluster.await(learner.consensus.recover(10_000));
    network.up().forEach(node -> assertEquals(15, cluster.size(node)));
  }

  @Test
  void aClosingLeaderDoesNotRemoveItsSuccessor() {
    List<Node> nodes = cluster.durable(3, 10);
    Node leader = nodes.get(0);
    Node successor = nodes.get(1);
    // The leader has not noticed the crash when it chooses its successor.
    network.kill(successor);
    var closed = network.leave(leader, HANDOVER_MILLIS);
    network.run(100);
    network.start(SimulatedHealth.name(successor), new SimulatedDisk(network));
    network.run(500);

    assertTrue(leader.consensus.status().leads());
    assertTrue(leader.consensus.status().effectiveView().voterNodes().contains(successor.self()));
    cluster.await(closed);
    cluster.startOn(leader.disk);
    cluster.assertIntact(10);
  }

  /** Followers have not talked to each other, so the successor's connections must open first. */
  @ParameterizedTest
  @ValueSource(ints = {0, 50, 100, 150})
  void aLeaderThatHandsOverDoesNotRunAgainstItsSuccessor(int heartbeatPhase) {
    Node leader = cluster.durable(3, 1).get(0);
    cluster.startOn(new SimulatedDisk(network));
    network.run(2_000 + heartbeatPhase);
    Runnable open = network.breakLinks((from, to) -> !from.equals(leader) && !to.equals(leader));

    var done = leader.consensus.decommission(HANDOVER_MILLIS);
    assertTrue(network.runUntil(10_000, () -> !leader.consensus.status().leads()));

    assertFalse(network.runUntil(400, () -> leader.consensus.status().leads()));
    open.run();
    cluster.await(done);
    cluster.assertIntact(1);
  }

  @Test
  void aRemovedReplicaEndsAlthoughItsLogHasALaterChangeThatNeverCommitted() {
    List<Node> nodes = cluster.settled(3, 10);
    Node leader =
        nodes.stream().filter(node -> node.consensus.status().leads()).findAny().orElseThrow();
    Node standby = network.start("standby");
    network.run(2_000);
    network.cut(List.of(leader, standby));
    for (int i = 0; i < 60; i++) {
      ignore(leader.consensus.ask(SimulatedCluster.INCREMENT, 1_000));
      network.run(1);
    }
    standby.consensus.ready();
    network.run(30_000);
    long undone = leader.consensus.status().effectiveView().index();
    assertTrue(undone > leader.consensus.status().group().index());

    network.heal();
    network.run(10_000);

    assertTrue(undone > leader.consensus.status().group().index());
    assertEquals(leader.consensus.status().group(), leader.consensus.status().effectiveView());
    cluster.awaitReady(network.up());
  }
}
