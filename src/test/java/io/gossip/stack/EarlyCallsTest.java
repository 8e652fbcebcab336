package io.gossip.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.member.Bytes;
import io.gossip.monitoring.health.Severity;
import io.gossip.services.keyed.Result;
import io.gossip.services.keyed.Settings;
import io.gossip.stack.Setup.Backend;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.Lock;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls that an application makes 6 s into the 30 s for which its member seeks its seeds. */
@LongSimulation
class EarlyCallsTest {
  private Cluster cluster;

  private AppProcess startFirst(Backend backend, boolean exclusive) {
    return startFirst(backend, exclusive, true);
  }

  private AppProcess startFirst(Backend backend, boolean exclusive, boolean server) {
    Setup setup = Setup.ofDefaults(backend, 3, false).withCarts(exclusive, false);
    cluster = new Cluster(setup, Platform.PLAIN, new Random(1));
    cluster.carts.stopSending();
    Machine first = cluster.add(server);
    first.resolver.failUntil(Long.MAX_VALUE);
    cluster.start(first);
    cluster.time.run(6_000);
    return first.process;
  }

  private static Future<Lock> lock(AppProcess process, long timeoutMillis) {
    return process.node.agreement.lock("migration", timeoutMillis);
  }

  @ParameterizedTest
  @ValueSource(longs = {5_000, 10_000, Long.MAX_VALUE})
  void fourInstancesGetALockInTurnAfterTheSearch(long timeoutMillis) {
    AppProcess process = startFirst(Backend.MEMORY, false);
    List<Integer> holders = new ArrayList<>();
    for (int instance : List.of(1, 2, 3, 4)) {
      lock(process, timeoutMillis)
          .onSuccess(held -> holders.add(instance))
          .onSuccess(held -> process.after(1_000, held::release));
    }
    cluster.time.run(23_900);
    assertThat(holders).isEmpty();
    cluster.time.run(5_000);
    assertThat(holders).containsExactly(1, 2, 3, 4);
  }

  @Test
  void shortTimeoutsExpireDuringTheSearch() {
    AppProcess process = startFirst(Backend.MEMORY, false);
    Future<Lock> before = lock(process, 4_999);
    Future<Lock> patient = lock(process, 10_000);
    Future<Lock> behind = lock(process, 4_999);
    List<Result> results = new ArrayList<>();
    process.keyed.member.request("cart-1", Bytes.EMPTY, 4_999, null, results::add);
    cluster.time.run(5_500);
    assertThat(before.cause()).hasMessageContaining("seed");
    assertThat(behind.cause()).isInstanceOf(TimeoutException.class);
    assertThat(results)
        .singleElement()
        .extracting(result -> result.payload().text())
        .asString()
        .contains("trying to join through seed cluster");
    assertTrue(cluster.await(21_000, patient::succeeded));
  }

  @Test
  void theTimeoutOfAHeldLockStartsWhenTheClusterIsFound() {
    cluster =
        new Cluster(Setup.ofDefaults(Backend.MEMORY, 3, false), Platform.PLAIN, new Random(1));
    Stream.generate(() -> cluster.add(true)).limit(3).toList().forEach(cluster::start);
    cluster.time.run(20_000);
    assertTrue(cluster.await(1_000, lock(cluster.running().get(0), 1_000)::succeeded));
    Machine added = cluster.add(true);
    new StartAccidents(new Accidents(cluster)).lateNetwork(added, 12_000);
    cluster.time.run(6_000);
    Future<Lock> waiter = lock(added.process, 10_000);
    assertTrue(cluster.await(12_000, () -> !added.process.seedSearch().open()));
    assertFalse(cluster.await(9_000, waiter::isComplete));
    cluster.time.run(3_000);
    assertThat(waiter.cause()).hasMessage("Timed out waiting to get lock");
  }

  @ParameterizedTest
  @CsvSource({"1, false", "2, false", "1, true", "2, true"})
  void healthIsNotOkBeforeTheFirstCallHasSucceeded(long seed, boolean restarted) {
    cluster =
        new Cluster(Setup.ofDefaults(Backend.DISK, 3, false), Platform.PLAIN, new Random(seed));
    Stream.generate(() -> cluster.add(true)).limit(3).toList().forEach(cluster::start);
    cluster.time.run(20_000);
    Machine added = restarted ? cluster.machines.get(2) : cluster.add(true);
    cluster.close(added);
    new StartAccidents(new Accidents(cluster)).lateNetwork(added, 25_000);
    cluster.time.run(24_000);
    new Accidents(cluster).slowDisks(400, 10_000);

    for (int i = 0; i < 1_000 && !cluster.writers.wasServed(added.process); i++) {
      assertThat(cluster.await(1_000, added.process.health()).status())
          .as("seed %d at %s", seed, cluster.journal.at(cluster.time.now()))
          .isGreaterThanOrEqualTo(Severity.WARNING);
      cluster.time.run(10);
    }
    assertTrue(cluster.writers.wasServed(added.process));
  }

  @Test
  void aCandidateIsAnsweredDuringTheSearch() {
    AppProcess process = startFirst(Backend.MEMORY, false);
    var answer = process.node.services().lead(JsonObject.of("task", "task", "id", "id"));
    assertFalse(cluster.await(6_000, answer).getBoolean("leads"));
  }

  @ParameterizedTest
  @CsvSource({"NONE, false", "MEMORY, false", "MEMORY, true"})
  void keyedRequestsAreServedAfterTheSearch(Backend backend, boolean exclusive) {
    assertServedAfterTheSearch(startFirst(backend, exclusive));
  }

  @Test
  void anExclusiveServiceWithoutADelayStillWaitsForSharedData() {
    AppProcess process = startFirst(Backend.MEMORY, true, false);
    process.keyed.member.addWorker(1, new Settings(true, 100, 60_000, 10_000, 0), failure -> {});
    assertServedAfterTheSearch(process);
  }

  private void assertServedAfterTheSearch(AppProcess process) {
    cluster.carts.sendBatch(process);
    var calls = cluster.calls.all.stream().filter(call -> call.kind == Calls.Kind.KEYED).toList();
    cluster.time.run(23_900);
    assertThat(cluster.calls.ended).doesNotContainAnyElementsOf(calls);
    cluster.time.run(10_000);
    assertThat(calls).extracting(call -> call.failure).containsOnlyNulls();
  }
}
