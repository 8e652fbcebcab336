package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.model.Later.ignore;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.LongSimulation;
import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.data.Inventory;
import io.gossip.shareddata.raft.message.ControlMessage;
import io.gossip.shareddata.raft.model.Held;
import io.gossip.shareddata.raft.model.Operation.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What waiting for locks costs, counted in requests to the leader. */
@LongSimulation
class LockWaitersTest {
  private static final long FOREVER = Long.MAX_VALUE;

  private final SimulatedCluster cluster = new SimulatedCluster(1);
  private final SimulatedNodes network = cluster.network;
  private final List<Kind> requests = new ArrayList<>();
  private Node leader;
  private Node waiter;

  @BeforeEach
  void start() {
    List<Node> nodes = cluster.settled(3, 0);
    leader = nodes.get(0);
    waiter = nodes.get(1);
    network.observer =
        bytes -> {
          ControlMessage.Envelope envelope = ControlMessage.decode(bytes);
          if (envelope != null && envelope.message() instanceof ControlMessage.Request request) {
            requests.add(request.operation().kind());
          }
        };
  }

  @ParameterizedTest
  @ValueSource(ints = {1_000, 50_000})
  void aWaiterCostsTwoRequestsAndIsServedInOrder(int count) {
    Held first = hold("l");
    List<CompletableFuture<Held>> waiters = lockAll(count, i -> "l", FOREVER);
    waiters.forEach(each -> ignore(each.thenAccept(lock -> ignore(waiter.consensus.unlock(lock)))));
    assertThat(network.runUntil(10L * count, () -> requests.size() > count)).isTrue();

    ignore(leader.consensus.unlock(first));

    assertThat(network.runUntil(20L * count, waiters.get(count - 1)::isDone)).isTrue();
    assertThat(waiters.stream().map(each -> each.join().fence()).toList()).isSorted();
    assertThat(requests.size()).isLessThan(2 * count + count / 20);
  }

  @Test
  void theWaitersOfALockShareOnePollAndAreAllListed() {
    hold("l");
    lockAll(3_000, i -> "l", FOREVER);
    network.run(30_000);
    requests.clear();

    network.run(10_000);

    assertThat(requests).hasSizeLessThanOrEqualTo(20).containsOnly(Kind.HOLDER);
    assertThat(locks()).extracting(Inventory.Lock::waiting).containsExactly(3_000);
  }

  @Test
  void pollsDoNotGrowWithTheNumberOfLocksAndFindAllLostGrants() {
    List<Held> held = IntStream.range(0, 5_000).mapToObj(i -> hold("l" + i)).toList();
    List<CompletableFuture<Held>> waiters = lockAll(5_000, i -> "l" + i, FOREVER);
    network.run(2_000);
    requests.clear();
    network.run(2_000);
    assertThat(requests).hasSizeLessThanOrEqualTo(4 * 256);

    Runnable repair = network.breakLinks((from, to) -> to.equals(waiter));
    held.stream().map(leader.consensus::unlock).toList().forEach(cluster::await);
    repair.run();
    network.run(3_000);

    assertThat(waiters).allMatch(CompletableFuture::isDone);
    assertThat(locks()).hasSize(5_000).allMatch(lock -> lock.node().equals(waiter.id));
  }

  @Test
  void aBurstUpToTheLimitDoesNotDelayAnotherLock() {
    hold("l");
    int limit = SimulatedNodes.LIMITS.maxQueuedCalls();
    lockAll(limit - 1, i -> "l", FOREVER);

    CompletableFuture<Held> other = waiter.consensus.lock("other", 1_000);

    assertThat(cluster.failure(waiter.consensus.lock("l", FOREVER))).contains("maxQueuedCalls");
    network.run(20);
    assertThat(other).isCompleted();
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 100, 30_000})
  void waitersThatTimeOutTogetherFailOnTimeAndLeaveNothingBehind(long timeout) {
    Held first = hold("l");
    List<CompletableFuture<Held>> waiters = lockAll(5_000, i -> "l", timeout);
    network.run(timeout + 1);

    CompletableFuture<Held> other = waiter.consensus.lock("other", 1_000);
    network.run(50);

    assertThat(other).isCompleted();
    assertThat(waiters).allMatch(CompletableFuture::isCompletedExceptionally);
    ignore(leader.consensus.unlock(first));
    network.run(5_000);
    assertThat(locks()).extracting(Inventory.Lock::name).containsExactly("other");
    assertThat(requests.size()).isLessThan(2 * 5_000 + 100);
  }

  @Test
  void waitersOfANodeThatWasDeclaredFailedQueueAgain() {
    Held first = hold("l");
    List<CompletableFuture<Held>> waiters = lockAll(500, i -> "l", FOREVER);
    waiters.forEach(each -> ignore(each.thenAccept(lock -> ignore(waiter.consensus.unlock(lock)))));
    network.run(5_000);
    network.cut(List.of(waiter));
    network.run(30_000);
    assertThat(locks()).extracting(Inventory.Lock::waiting).containsExactly(0);

    network.heal();
    ignore(leader.consensus.unlock(first));
    network.run(15_000);

    assertThat(waiters).allMatch(each -> each.isDone() && !each.isCompletedExceptionally());
    assertThat(locks()).isEmpty();
  }

  @Test
  void allWaitersAreServedDespiteLostMessages() {
    network.loss = 0.1;
    List<CompletableFuture<Held>> waiters = lockAll(200, i -> "l" + i % 2, FOREVER);
    waiters.forEach(each -> ignore(each.thenAccept(lock -> ignore(waiter.consensus.unlock(lock)))));

    waiters.forEach(cluster::await);
  }

  @Test
  void closingFailsAllWaiters() {
    hold("l");
    List<CompletableFuture<Held>> waiters = lockAll(20_000, i -> "l", FOREVER);
    network.run(1_000);

    network.kill(waiter);

    assertThat(waiters).allMatch(CompletableFuture::isCompletedExceptionally);
  }

  /** The leader's own calls are not sent over the network, so they are not counted. */
  private Held hold(String name) {
    return cluster.await(leader.consensus.lock(name, 1_000));
  }

  private List<CompletableFuture<Held>> lockAll(int count, IntFunction<String> name, long timeout) {
    return IntStream.range(0, count)
        .mapToObj(i -> waiter.consensus.lock(name.apply(i), timeout))
        .toList();
  }

  private List<Inventory.Lock> locks() {
    return new Inventory(leader.consensus.status().state()).locks().toList();
  }
}
