package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.SimulatedCluster.INCREMENT;
import static io.gossip.shareddata.raft.SimulatedCluster.onKey;
import static io.gossip.shareddata.raft.SimulatedCluster.put;
import static io.gossip.shareddata.raft.model.Later.ignore;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.data.DataStateMachine;
import io.gossip.shareddata.raft.data.Listing;
import io.gossip.shareddata.raft.model.Limits;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Caller;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.model.Outcome;
import io.gossip.shareddata.raft.model.Settings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Overload causes backpressure or refusals, and memory follows the live data. */
class OverloadTest {
  private static final int MB = 1_000_000;

  private SimulatedCluster cluster = new SimulatedCluster(1);

  private void limit(Limits limits) {
    cluster = new SimulatedCluster(1, new Settings(1, 3, 10_000, Long.MAX_VALUE, limits, false, 0));
  }

  private void burst(Node node, Stream<Operation> calls) {
    long term = node.consensus.status().group().term();
    calls.map(call -> node.consensus.ask(call, 10_000)).toList().forEach(cluster::await);
    assertEquals(term, node.consensus.status().group().term(), "the burst caused an election");
  }

  @ParameterizedTest
  @CsvSource({"30000,10", "300,100000", "8,4000000"})
  @LongSimulation
  void burstsSucceed(int count, int bytes) {
    Node follower = cluster.settled(3, 0).get(1);
    cluster.network.delay = 20;
    burst(follower, IntStream.range(0, count).mapToObj(i -> put("k" + i % 4, bytes)));
    burst(follower, IntStream.range(0, count).mapToObj(i -> onKey(Kind.GET, "k0")));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  @LongSimulation
  void rewritingOneValueDoesNotGrowTheHeap(int size) {
    List<Node> nodes = cluster.settled(size, 0);
    for (int i = 1; i <= 100; i++) {
      cluster.ask(nodes.get(0), put("k", MB));
      for (Node node : nodes) {
        assertTrue(i % 25 > 0 || Footprint.of(node.consensus) < 45 * MB, "after write " + i);
      }
    }
  }

  @Test
  void rewritingAKeyKeepsOneExpiryRecord() {
    DataStateMachine state = new DataStateMachine(0, lock -> {});
    for (int i = 1; i <= 5_000; i++) {
      state.apply(i, put("k", 1).withTtl(60_000).at(i).from(new Caller("a", 1, i, i)));
    }
    assertTrue(Footprint.of(state) < 10_000);
  }

  @Test
  void voterThatMissedReleasedEntriesCatchesUp() {
    List<Node> nodes = cluster.settled(3, 0);
    cluster.network.cut(List.of(nodes.get(2)));
    cluster.network.run(3_500);
    for (int i = 0; i < 20; i++) {
      cluster.ask(nodes.get(0), put("k" + i % 5, MB));
    }
    cluster.network.heal();
    cluster.network.kill(nodes.get(0));
    cluster.assertIntact(5);
  }

  @Test
  void continuousWritesDoNotStarveASnapshotTransfer() {
    limit(new Limits(MB, 16 * MB, 1_000, MB));
    Node old = cluster.settled(1, 8_000).get(0);
    cluster.network.bytesPerMilli = 2_000;
    Node added = cluster.start(1).get(0);
    CompletableFuture<Void> left = cluster.network.leave(old, SimulatedCluster.HANDOVER_MILLIS);
    while (!left.isDone()) {
      ignore(old.consensus.ask(put("k0", 10_000), 10_000));
      cluster.network.run(2);
    }
    assertEquals(8_000, cluster.size(added));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @LongSimulation
  void listingIsPagedAndSurvivesALeaderChange(boolean withValues) {
    List<Node> nodes = cluster.settled(3, 8_000);
    List<Bytes> keys = new ArrayList<>();
    for (Operation request = Listing.first("m", withValues); request != null; ) {
      Outcome page = cluster.ask(nodes.get(1), request);
      assertTrue(page.size() < 300_000);
      if (keys.isEmpty()) {
        assertFalse(page.done());
        cluster.network.kill(nodes.get(0));
      }
      for (int i = 0; i < page.all().size(); i += 2) {
        keys.add(page.all().get(i));
        assertEquals(withValues ? 1_000 : 0, page.all().get(i + 1).length());
      }
      request = Listing.next(request, page);
    }
    assertEquals(8_000, keys.size());
    assertEquals(8_000, new HashSet<>(keys).size());
  }

  @Test
  void slowNodesStillElectALeader() {
    List<Node> nodes = cluster.settled(3, 10);
    cluster.network.minDelay = 200;
    cluster.network.kill(nodes.get(0));
    cluster.assertIntact(10);
  }

  @Test
  void stallOfAllNodesCausesNoElection() {
    List<Node> nodes = cluster.settled(3, 0);
    long term = nodes.get(0).consensus.status().group().term();
    nodes.forEach(node -> node.pause(2_000));
    cluster.network.run(4_000);
    assertEquals(term, nodes.get(0).consensus.status().group().term());
  }

  @ParameterizedTest
  @CsvSource({"0,1001,maxValueBytes", "10,1,maxQueuedCalls", "5,1000,maxQueuedBytes"})
  void localLimitsRefuseAtOnce(int accepted, int bytes, String option) {
    limit(new Limits(1_000, MB, 10, 8_500));
    Node node = cluster.settled(3, 0).get(1);
    var calls =
        IntStream.rangeClosed(0, accepted)
            .mapToObj(i -> node.consensus.ask(put("k" + i, bytes), 10_000))
            .toList();
    assertTrue(calls.get(accepted).isDone());
    assertTrue(cluster.failure(calls.get(accepted)).contains(option));
    cluster.await(node.consensus.lock("l", 1_000));
    calls.subList(0, accepted).forEach(cluster::await);
    assertEquals(accepted, cluster.size(node));
  }

  @Test
  void fullMapsRefuseOnlyGrowth() {
    limit(new Limits(MB, 13_500, 100, MB));
    Node node = cluster.settled(3, 10).get(1);
    assertTrue(
        cluster.failure(node.consensus.ask(put("new", 1_000), 10_000)).contains("maxDataBytes"));
    assertFalse(cluster.ask(node, onKey(Kind.GET, "new")).done());
    cluster.ask(node, put("k0", 1_000));
    cluster.ask(node, INCREMENT);
    cluster.await(node.consensus.unlock(cluster.await(node.consensus.lock("l", 1_000))));
    cluster.ask(node, onKey(Kind.REMOVE, "k1"));
    assertTrue(cluster.ask(node, put("new", 1_000)).done());
  }

  @Test
  void refusalsAreExactDespiteRetries() {
    limit(new Limits(MB, 30_000, 100, MB));
    Node node = cluster.settled(3, 0).get(1);
    cluster.network.loss = 0.2;
    var calls =
        IntStream.range(0, 60)
            .mapToObj(
                i ->
                    node.consensus
                        .ask(put("k" + i, 1_000), 60_000)
                        .handle((done, problem) -> problem == null))
            .toList();
    List<Boolean> stored = calls.stream().map(cluster::await).toList();
    cluster.network.loss = 0;
    assertEquals(Set.of(true, false), Set.copyOf(stored));
    for (int i = 0; i < stored.size(); i++) {
      assertEquals(stored.get(i), cluster.ask(node, onKey(Kind.GET, "k" + i)).done());
    }
  }

  @Test
  void refusalsOfCountersAndLocksAreExactDespiteRetriesAndALeaderChange() {
    limit(new Limits(MB, 300_000, 1_000, 16 * MB));
    List<Node> nodes = cluster.settled(3, 0);
    Consensus caller = nodes.get(1).consensus;
    String prefix = "x".repeat(10_000);
    cluster.network.loss = 0.2;
    List<CompletableFuture<String>> counts = new ArrayList<>();
    List<CompletableFuture<String>> locks = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      counts.add(result(caller.ask(Operation.add(prefix + i, 100), 60_000), Outcome::number));
      locks.add(result(caller.lock(prefix + i, 60_000), _ -> "held"));
    }
    cluster.await(counts.get(20));
    cluster.network.kill(nodes.get(0));
    List<String> counted = counts.stream().map(cluster::await).toList();
    List<String> locked = locks.stream().map(cluster::await).toList();
    cluster.network.loss = 0;

    assertEquals(Set.of("100", "RejectedExecutionException"), Set.copyOf(counted));
    assertEquals(Set.of("held", "RejectedExecutionException"), Set.copyOf(locked));
    for (int i = 0; i < counted.size(); i++) {
      assertEquals(
          counted.get(i).equals("100") ? 100 : 0,
          cluster.ask(nodes.get(1), Operation.of(Kind.COUNT, prefix + i)).number());
    }
    cluster.network.run(1_000);
    assertEquals(Collections.frequency(locked, "held"), caller.status().takenCount());
  }

  @ParameterizedTest
  @ValueSource(strings = {"ADD", "LOCK"})
  void aBurstOfNewCountersOrLocksStaysWithinTheLimit(Kind kind) {
    limit(new Limits(MB, 300_000, 1_000, 16 * MB));
    Consensus leader = cluster.settled(3, 0).get(0).consensus;
    String prefix = "x".repeat(10_000);
    List<CompletableFuture<String>> calls = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      calls.add(
          kind == Kind.LOCK
              ? result(leader.lock(prefix + i, 60_000), _ -> "done")
              : result(leader.ask(Operation.add(prefix + i, 1), 60_000), _ -> "done"));
    }
    assertThat(calls.stream().map(cluster::await))
        .containsOnly("done", "RejectedExecutionException");
    assertThat(leader.status().state().bytes()).isBetween(240_000L, 300_000L);
  }

  @Test
  void pendingWritesThatAddNoCounterOrLockLeaveTheirReserveFree() {
    limit(new Limits(MB, MB + 100_000, 1_000, 16 * MB));
    Node node = cluster.settled(3, 0).get(0);
    String name = "x".repeat(10_000);
    cluster.ask(node, put("k", MB));
    cluster.ask(node, Operation.add(name, 1));

    List<CompletableFuture<?>> calls = new ArrayList<>();
    calls.add(node.consensus.ask(put("k", MB), 10_000));
    for (int i = 0; i < 40; i++) {
      calls.add(node.consensus.ask(Operation.add(name, 1), 10_000));
      calls.add(node.consensus.ask(Operation.add(name + "new", 1), 10_000));
      calls.add(node.consensus.lock("l" + i, 10_000));
    }
    calls.forEach(cluster::await);
    assertEquals(40, cluster.ask(node, Operation.of(Kind.COUNT, name + "new")).number());
  }

  private static <T> CompletableFuture<String> result(
      CompletableFuture<T> call, Function<T, Object> shown) {
    return call.handle(
        (value, problem) ->
            problem == null ? shown.apply(value).toString() : problem.getClass().getSimpleName());
  }

  @Test
  void aNodeThatRemovesValuesAndFallsIdleLeavesTheirSpaceToOthers() {
    limit(new Limits(MB, 1_100_000, 100, 16 * MB));
    List<Node> nodes = cluster.settled(3, 0);
    Node client = cluster.startClient();
    cluster.ask(nodes.get(1), put("k", MB));
    cluster.ask(client, onKey(Kind.REMOVE, "k"));
    cluster.network.run(500);
    assertTrue(cluster.ask(nodes.get(1), put("k", MB)).done());
  }

  @Test
  void lockRequestsWithoutAQuorumStayWithinMaxQueuedBytesAndLeaveNothingBehind() {
    limit(new Limits(MB, 16 * MB, 50_000, 4 * MB));
    Node node = cluster.settled(3, 0).get(1);
    cluster.network.cut(List.of(node));
    long before = Footprint.of(node.consensus);
    var calls =
        IntStream.range(0, 10_000).mapToObj(i -> node.consensus.lock("l" + i, 2_000)).toList();
    assertTrue(Footprint.of(node.consensus) - before < 4 * MB);
    assertTrue(cluster.failure(calls.getLast()).contains("maxQueuedBytes"));

    cluster.network.run(6_000);
    assertTrue(calls.stream().allMatch(CompletableFuture::isDone));
    assertInstanceOf(TimeoutException.class, calls.get(1_000).exceptionNow());
    assertTrue(Footprint.of(node.consensus) - before < 100_000);
  }

  @Test
  void onlyWritesThatWereSentHaveAnUnknownOutcome() {
    Node node = cluster.settled(3, 0).get(1);
    cluster.network.cut(List.of(node));
    var read = node.consensus.ask(onKey(Kind.GET, "k"), 10_000);
    var writes = Stream.generate(() -> node.consensus.ask(INCREMENT, 10_000)).limit(500).toList();
    cluster.network.run(10_200);
    assertTrue(writes.stream().allMatch(CompletableFuture::isDone));
    assertTrue(cluster.failure(writes.get(0)).contains("outcome is unknown"));
    assertFalse(cluster.failure(writes.get(499)).contains("outcome is unknown"));
    assertFalse(cluster.failure(read).contains("outcome is unknown"));
  }
}
