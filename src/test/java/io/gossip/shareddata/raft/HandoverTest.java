package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.SimulatedCluster.onKey;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.model.Operation.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Deployments and tolerated crashes cost neither the quorum nor data. */
@LongSimulation
class HandoverTest {
  private final SimulatedCluster cluster = new SimulatedCluster(1);
  private final SimulatedNodes network = cluster.network;

  @ParameterizedTest
  @CsvSource({"1,1", "2,2", "3,1", "3,3", "5,5"})
  void blueGreenUpdateWaitsForTheTransfer(int blue, int green) {
    List<Node> old = cluster.settled(blue, 3_000);
    network.bytesPerMilli = 1_000;
    cluster.start(green);
    assertTrue(cluster.leave(old) < SimulatedCluster.HANDOVER_MILLIS);
    cluster.assertIntact(3_000);
  }

  @ParameterizedTest
  @CsvSource({"0,1,2000", "2,0,2000", "2,1,2000", "2,1,15000", "2,1,0"})
  void crashFollowedByShutdownKeepsTheQuorum(int crashes, int leaves, long pause) {
    List<Node> nodes = cluster.settled(3, 10);
    network.kill(nodes.get(crashes));
    network.run(pause);
    cluster.leave(List.of(nodes.get(leaves)));
    cluster.start(2);
    cluster.assertIntact(10);
  }

  @Test
  void shutdownDoesNotRelyOnAVoterThatJustFellSilent() {
    List<Node> nodes = cluster.settled(3, 10);
    network.cut(List.of(nodes.get(2)));
    cluster.leave(List.of(nodes.get(1)));
    assertEquals(10, cluster.size(nodes.get(0)));
  }

  @Test
  void deadVoterLosesItsSeatOnceReplaced() {
    for (Node old : cluster.settled(3, 10)) {
      cluster.start(1);
      network.kill(old);
      network.run(3_000);
    }
    cluster.assertIntact(10);
  }

  @Test
  void groupShrinksIfTheReplacementIsTooSlow() {
    List<Node> nodes = cluster.settled(3, 3_000);
    network.bytesPerMilli = 100;
    cluster.start(2);
    assertTrue(cluster.leave(nodes.subList(0, 2)) < SimulatedCluster.HANDOVER_MILLIS);
    assertEquals(3_000, cluster.size(nodes.get(2)));
    assertEquals(1, nodes.get(2).consensus.status().group().group().succession());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 9})
  void closingAllNodesDoesNotWait(int size) {
    assertTrue(cluster.leave(cluster.settled(size, 10)) < 500);
  }

  @Test
  void closingVotersDoNotWaitForAClosedNodeThatTheyStillList() {
    List<Node> nodes = cluster.settled(4, 10);
    List<Node> voters = nodes.subList(0, 3);
    Node gone = nodes.get(3);
    voters.forEach(voter -> voter.lateNews = List.of(gone.self()));
    cluster.leave(List.of(gone));
    assertTrue(cluster.leave(voters) < 500);
  }

  @Test
  void closingWithoutAQuorumDoesNotWait() {
    List<Node> nodes = cluster.settled(4, 10);
    nodes.subList(1, 3).forEach(network::kill);
    assertTrue(cluster.leave(nodes.subList(0, 1)) < 1_500);
  }

  @Test
  void replacementIsReadyOnlyWithTheData() {
    network.kill(cluster.settled(3, 3_000).get(2));
    network.run(500);
    network.bytesPerMilli = 1_000;
    Node added = cluster.start(1).get(0);
    cluster.awaitReady(List.of(added));
    assertEquals(3_000, added.consensus.status().state().look(onKey(Kind.SIZE, "")).number());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 6})
  void readinessMakesTheHandoverIndependentOfTheDataSize(int size) {
    List<Node> old = cluster.settled(size, 3_000);
    cluster.awaitReady(old);
    network.bytesPerMilli = 100;
    List<Node> added = cluster.start(size);
    cluster.awaitReady(added);
    assertTrue(cluster.leave(old) < SimulatedCluster.HANDOVER_MILLIS);
    cluster.assertIntact(3_000);
  }

  @Test
  void snapshotReachesANodeThatRespondsSlowly() {
    List<Node> old = cluster.settled(1, 7_000);
    network.minDelay = 250;
    cluster.start(1);
    cluster.leave(old);
    cluster.assertIntact(7_000);
  }
}
