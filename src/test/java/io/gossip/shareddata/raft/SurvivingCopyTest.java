package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.SimulatedCluster.INCREMENT;
import static io.gossip.shareddata.raft.SimulatedCluster.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.Seeds;
import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.model.Operation;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A surviving copy outlasts both a shutdown without a quorum and a meeting with an empty group. */
@LongSimulation
class SurvivingCopyTest {
  private SimulatedCluster cluster = new SimulatedCluster(1);

  static LongStream seeds() {
    // With seed 30, the message that tells the first voter of its new group is lost.
    return LongStream.concat(LongStream.of(30), Seeds.stream(10));
  }

  private long fence(Node node, String lock) {
    return cluster.await(node.consensus.lock(lock, 15_000)).fence();
  }

  private void heal() {
    cluster.network.heal();
    cluster.network.run(10_000);
  }

  private void assertSizeEverywhere(long entries) {
    cluster.network.up().forEach(node -> assertEquals(entries, cluster.size(node)));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void rollingRestartWithoutAQuorumKeepsTheCopy(long seed) {
    cluster = new SimulatedCluster(seed);
    List<Node> nodes = cluster.settled(3, 1_000);
    long fence = fence(nodes.get(0), "l");
    cluster.network.run(500);
    nodes.subList(0, 2).forEach(cluster.network::kill);
    cluster.network.run(2_000);
    cluster.network.loss = seed % 2 == 0 ? 0.05 : 0;
    for (int i = 0; i < 3; i++) {
      List<Node> old = cluster.network.up();
      cluster.start(2);
      cluster.network.run(1_000);
      cluster.leave(old);
    }
    Node last = cluster.network.up().get(1);
    assertEquals(
        1, last.consensus.status().group().group().succession(), "recovered on mere silence");
    cluster.await(last.consensus.recover(10_000));
    assertSizeEverywhere(1_000);
    assertEquals(2, cluster.ask(last, INCREMENT).number());
    assertTrue(fence(last, "l") > fence);
  }

  @Test
  void leavingNodeReplacesAnOutdatedCopy() {
    cluster = new SimulatedCluster(1, SimulatedNodes.settings(1, 5, 10_000, Long.MAX_VALUE));
    List<Node> nodes = cluster.settled(5, 10);
    Node outdated = nodes.get(4);
    cluster.network.cut(List.of(outdated));
    cluster.ask(nodes.get(0), put("latest", 1));
    cluster.network.run(300);
    nodes.subList(0, 3).forEach(cluster.network::kill);
    heal();
    cluster.leave(List.of(nodes.get(3)));
    cluster.network.run(2_000);
    cluster.await(outdated.consensus.recover(5_000));
    assertEquals(11, cluster.size(outdated));
  }

  @Test
  void passedCopyKeepsExpiryTimes() {
    List<Node> nodes = cluster.settled(3, 0);
    cluster.ask(nodes.get(0), put("k", 1).withTtl(60_000));
    long expiry = cluster.network.now() + 60_000;
    cluster.network.run(500);
    nodes.subList(0, 2).forEach(cluster.network::kill);
    Node heir = cluster.start(1).get(0);
    heir.clockAhead = 3_600_000;
    cluster.network.run(20_000);
    cluster.leave(List.of(nodes.get(2)));
    cluster.network.run(2_000);
    cluster.await(heir.consensus.recover(5_000));
    cluster.network.run(expiry - 500 - cluster.network.now());
    assertEquals(1, cluster.size(heir));
    cluster.network.run(1_000);
    assertEquals(0, cluster.size(heir));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void emptyRecoveryBehindAPartitionDoesNotReplaceTheData(long seed) {
    cluster = new SimulatedCluster(seed, SimulatedNodes.settings(1, 3, 10_000, 5_000));
    List<Node> nodes = cluster.settled(5, 100);
    Node isolated = nodes.get(4);
    cluster.network.cut(List.of(isolated));
    cluster.network.run(15_000);
    cluster.ask(isolated, put("minority", 1));
    assertEquals(1, cluster.size(isolated));
    long fence = fence(isolated, "l");
    cluster.ask(nodes.get(0), put("majority", 1));
    cluster.network.loss = seed % 2 == 0 ? 0.05 : 0;
    heal();
    assertSizeEverywhere(101);
    assertEquals(2, cluster.ask(isolated, INCREMENT).number());
    assertTrue(fence(nodes.get(0), "l") > fence);
    assertEquals(1, isolated.discards.size());
    assertEquals(3, isolated.consensus.status().group().voters().size());
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void newNodesThatStartApartDoNotReplaceTheData(long seed) {
    cluster = new SimulatedCluster(seed);
    Node old = cluster.settled(1, 100).get(0);
    cluster.network.cut(List.of(old));
    Node added = cluster.settled(3, 2).get(0);
    assertEquals(2, cluster.size(added));
    long fence = fence(added, "l");
    heal();
    assertSizeEverywhere(100);
    assertTrue(fence(old, "l") > fence);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void tokensOfADiscardedGroupAreNeverUndercut(long seed) {
    cluster = new SimulatedCluster(seed);
    List<Node> old = cluster.settled(3, 100);
    cluster.network.cut(old);
    long fence = fence(cluster.settled(1, 2).get(0), "l");
    heal();
    assertSizeEverywhere(100);
    assertTrue(fence(old.get(0), "l") > fence);
    cluster.assertIntact(100);
  }

  @Test
  void smallerOldCopyDoesNotReplaceNewerData() {
    Node old = cluster.settled(1, 5).get(0);
    cluster.network.cut(List.of(old));
    cluster.settled(3, 50);
    heal();
    cluster.assertIntact(50);
  }

  @Test
  void olderDataWinsATie() {
    Node old = cluster.settled(1, 0).get(0);
    cluster.ask(old, INCREMENT);
    cluster.network.cut(List.of(old));
    cluster.settled(3, 0);
    heal();
    assertEquals(3, cluster.ask(old, INCREMENT).number());
    assertEquals(List.of(), old.discards);
  }

  @Test
  void outdatedCopyDoesNotReplaceARecoveryFromTheSameData() {
    List<Node> nodes = cluster.settled(3, 50);
    cluster.network.cut(nodes.subList(0, 2));
    cluster.network.run(10_000);
    Node survivor = nodes.get(2);
    cluster.await(survivor.consensus.recover(5_000));
    cluster.ask(survivor, SimulatedCluster.onKey(Operation.Kind.REMOVE, "k0"));
    heal();
    assertSizeEverywhere(49);
  }
}
