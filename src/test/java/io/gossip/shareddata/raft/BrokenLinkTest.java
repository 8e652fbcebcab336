package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.SimulatedCluster.INCREMENT;
import static io.gossip.shareddata.raft.SimulatedCluster.onKey;
import static io.gossip.shareddata.raft.SimulatedCluster.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.model.Held;
import io.gossip.shareddata.raft.model.Operation.Kind;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Links between nodes fail while gossip keeps all members alive. */
@LongSimulation
class BrokenLinkTest {
  private static final long HELD_MILLIS = 2_000;

  private final SimulatedCluster cluster = new SimulatedCluster(1);
  private final SimulatedNodes network = cluster.network;
  private final List<Node> nodes = cluster.settled(5, 1);
  private final Node leader = nodes.get(0);

  @ParameterizedTest(name = "node {0}, loses to the leader: {1}, loses from it: {2}")
  @CsvSource({
    "1, true, true",
    "1, true, false",
    "1, false, true",
    "4, true, true",
    "4, true, false",
    "4, false, true"
  })
  void aNodeKeepsWorkingWithoutALinkToTheLeader(int index, boolean towards, boolean back) {
    Node node = nodes.get(index);
    Held lock = cluster.await(node.consensus.lock("l", 1_000));
    CompletableFuture<Held> next = nodes.get(2).consensus.lock("l", 120_000);
    if (towards) {
      network.breakLink(node, leader);
    }
    if (back) {
      network.breakLink(leader, node);
    }

    for (int second = 0; second < 40; second++) {
      assertTrue(cluster.await(node.consensus.holds(lock, HELD_MILLIS)));
      network.run(1_000);
    }
    cluster.ask(node, put("large", 1 << 20));
    assertEquals(1 << 20, cluster.ask(node, onKey(Kind.GET, "large")).value().length());
    assertTrue(node.consensus.status().linkProblem().contains(leader.id));
    assertEquals(1, leader.consensus.status().failuresTolerated());
    assertFalse(next.isDone());
    assertTrue(cluster.await(node.consensus.unlock(lock)));
    assertTrue(network.runUntil(1_000, next::isDone));

    network.repairLinks();
    network.run(2_000);
    nodes.forEach(each -> assertNull(each.consensus.status().linkProblem()));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void largeMessagesTakeADetourIfOnlyTcpIsBlocked(int index) {
    Node node = nodes.get(index);
    Runnable repair =
        network.breakStreams((from, to) -> List.of(from, to).containsAll(List.of(node, leader)));

    for (int second = 0; second < 10; second++) {
      cluster.ask(node, put("large", 10_000));
      assertEquals(10_000, cluster.ask(node, onKey(Kind.GET, "large")).value().length());
      network.run(1_000);
    }
    assertEquals(1, leader.consensus.status().failuresTolerated());

    repair.run();
    network.run(2_000);
    nodes.forEach(each -> assertNull(each.consensus.status().linkProblem()));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void aReplicaThatReceivesOnlyDatagramsDelaysNoWrite(int index) {
    network.breakStreams((from, to) -> to.equals(nodes.get(index)));
    network.run(4_000);

    // Enough for several snapshots, each of which the replica requests in vain.
    for (int i = 0; i < 100; i++) {
      cluster.await(leader.consensus.ask(put("large" + i % 5, 1 << 20), 500));
      network.run(200);
    }
  }

  @Test
  void smallCallsStillWorkIfNoDetourHasTcp() {
    network.breakStreams((from, to) -> to.equals(leader));

    for (int second = 0; second < 10; second++) {
      nodes.forEach(node -> cluster.await(node.consensus.ask(INCREMENT, 500)));
      network.run(1_000);
    }
    assertTrue(leader.consensus.status().leads());
  }

  @Test
  void oneVoterIsEnoughEvenIfItDoesNotReachTheLeaderEither() {
    Node node = nodes.get(4);
    Node voter = nodes.get(1);
    nodes.stream()
        .filter(each -> !each.equals(voter))
        .forEach(each -> network.breakBothWays(node, each));
    network.breakBothWays(voter, leader);

    assertEquals(2, cluster.ask(node, INCREMENT).number());
  }

  @Test
  void callsChangeTheirDetourWhenTheRelayFails() {
    Node node = nodes.get(4);
    network.breakBothWays(node, leader);
    cluster.ask(node, INCREMENT);

    network.breakBothWays(node, nodes.get(1));
    network.breakBothWays(node, nodes.get(2));

    assertEquals(3, cluster.ask(node, INCREMENT).number());
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 4})
  void aHolderThatReachesNoNodeLosesItsLockAndSaysWhy(int index) {
    Node holder = nodes.get(index);
    Held lock = cluster.await(holder.consensus.lock("l", 1_000));
    CompletableFuture<Held> next = nodes.get(1).consensus.lock("l", 120_000);
    nodes.forEach(each -> network.breakBothWays(holder, each));
    CompletableFuture<?> call = holder.consensus.ask(INCREMENT, 1_000);

    assertFalse(network.runUntil(14_000, next::isDone));
    assertTrue(network.runUntil(5_000, next::isDone));
    assertTrue(next.join().fence() > lock.fence());
    assertTrue(call.isCompletedExceptionally());
    assertNotNull(holder.consensus.status().callProblem());
    nodes.forEach(each -> assertNull(each.consensus.status().problem()));

    network.repairLinks();
    network.run(2_000);
    assertNull(holder.consensus.status().callProblem(), "needs no call of the application");
    assertFalse(cluster.await(holder.consensus.holds(lock, HELD_MILLIS)));
  }

  @Test
  void anIdleHolderKeepsItsLockWhenTheLeaderPauses() {
    Held lock = cluster.await(nodes.get(4).consensus.lock("l", 1_000));
    network.run(60_000);
    leader.pause(900);
    network.run(60_000);

    assertTrue(cluster.await(nodes.get(4).consensus.holds(lock, HELD_MILLIS)));
  }

  @Test
  void votersThatCannotReachEachOtherReportThatNothingCommits() {
    nodes.forEach(one -> nodes.forEach(other -> network.breakLink(one, other)));
    network.run(7_000);

    for (Node node : nodes) {
      assertTrue(node.consensus.status().problem().contains("have not elected a leader"));
    }
    assertTrue(cluster.failure(leader.consensus.recover(1_000)).contains("stop them first"));
    long outageEnd = leader.time();
    network.repairLinks();
    network.run(3_000);
    for (Node node : nodes) {
      assertNull(node.consensus.status().problem());
      assertTrue(node.consensus.status().leaderSince() >= outageEnd);
    }
  }
}
