package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.SimulatedCluster.INCREMENT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.shareddata.raft.SimulatedNodes.Node;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What callers notice of an election. */
@LongSimulation
class LeaderChangeTest {
  private static final int SEEDS = 20;

  /** An election and three writes take about 25 messages of up to 2 ms in sequence. */
  private static final long MESSAGES_MILLIS = 50;

  @ParameterizedTest(name = "follower with late news: {0}, with a shorter log: {1}")
  @CsvSource({"0, 0", "1, 0", "2, 0", "0, 1", "0, 2", "1, 1", "1, 2", "2, 1", "2, 2"})
  void writesWaitForNoTimerOnceTheCrashIsKnown(int late, int behind) {
    List<Long> slow =
        LongStream.range(0, SEEDS)
            .map(seed -> pauseAfterTheNews(seed, late, behind))
            .filter(pause -> pause > MESSAGES_MILLIS)
            .boxed()
            .toList();

    assertEquals(List.of(), slow);
  }

  private static long pauseAfterTheNews(long seed, int late, int behind) {
    SimulatedCluster cluster = new SimulatedCluster(seed);
    SimulatedNodes network = cluster.network;
    List<Node> nodes = cluster.settled(3, 1);
    Node leader = nodes.get(0);
    network.run(network.random.nextInt(200));
    if (behind > 0) {
      network.breakLink(leader, nodes.get(behind));
      cluster.ask(leader, INCREMENT);
    }
    nodes.get(late).lateNews = List.of(leader.id);

    network.kill(leader);
    Node caller = nodes.get(1 + (int) (seed % 2));
    CompletableFuture<?> first = caller.consensus.ask(INCREMENT, 10_000);
    network.run(SimulatedNodes.KILLED_MILLIS + (late > 0 ? 20 : 0));
    nodes.get(late).lateNews = List.of();
    nodes.get(late).consensus.nodesChanged();
    long knownAt = network.now();
    cluster.await(first);
    cluster.ask(caller, INCREMENT);
    cluster.ask(caller, INCREMENT);
    return network.now() - knownAt;
  }

  /** With slow messages, the second voter's regular timer often fires during the election. */
  @ParameterizedTest(name = "messages take {0} ms")
  @ValueSource(ints = {1, 30})
  void lostConnectionsElectALeaderInOneTermBeforeTheCrashIsKnown(int delay) {
    for (long seed = 0; seed < 2 * SEEDS; seed++) {
      SimulatedCluster cluster = new SimulatedCluster(seed);
      SimulatedNodes network = cluster.network;
      List<Node> nodes = cluster.settled(3, 1);
      Node leader = nodes.get(0);
      List<Node> followers = nodes.subList(1, 3);
      long term = term(leader);
      network.run(network.random.nextInt(200));
      network.minDelay = delay;
      followers.forEach(node -> node.lateNews = List.of(leader.id));
      network.kill(leader);
      followers.forEach(node -> network.breakBothWays(node, leader));
      long killedAt = network.now();

      followers.forEach(node -> node.consensus.connectionLost(leader.id));
      cluster.ask(nodes.get(1), INCREMENT);

      long pause = network.now() - killedAt;
      network.run(500);
      assertEquals(term + 1, term(nodes.get(1)), "seed " + seed);
      assertTrue(pause <= 15L * (delay + 2), "seed " + seed + ": " + pause + " ms");
    }
  }

  @ParameterizedTest(name = "follower {0}")
  @ValueSource(ints = {1, 2})
  void oneLostConnectionDoesNotDeposeAHealthyLeader(int follower) {
    for (long seed = 0; seed < SEEDS; seed++) {
      SimulatedCluster cluster = new SimulatedCluster(seed);
      List<Node> nodes = cluster.settled(3, 1);
      Node leader = nodes.get(0);
      long term = term(leader);
      cluster.network.breakStreams(
          (from, to) -> from.equals(nodes.get(follower)) && to.equals(leader));

      nodes.get(follower).consensus.connectionLost(leader.id);
      cluster.network.run(3_000);
      cluster.ask(nodes.get(follower), INCREMENT);

      assertTrue(leader.consensus.status().leads(), "seed " + seed);
      assertEquals(term, term(leader), "seed " + seed);
    }
  }

  private static long term(Node node) {
    return node.consensus.status().group().term();
  }

  @Test
  void aSlowFirstElectionAfterARestartIsNotBlamedOnALeader() {
    SimulatedCluster cluster = new SimulatedCluster(1);
    SimulatedNodes network = cluster.network;
    List<Node> old = cluster.durable(3, 1);
    cluster.kill(old);
    network.run(1_000);
    network.after(8_000, network.breakLinks((from, to) -> !from.equals(to)));
    List<Node> nodes = old.stream().map(node -> cluster.startOn(node.disk)).toList();
    var calls = nodes.stream().map(node -> node.consensus.ask(INCREMENT, 20_000)).toList();

    assertFalse(
        network.runUntil(
            15_000,
            () -> nodes.stream().anyMatch(node -> node.consensus.status().callProblem() != null)));
    assertEquals(3, calls.stream().map(cluster::await).distinct().count());
  }
}
