package io.gossip.integration.cluster;

import static io.gossip.Futures.within;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import io.gossip.harness.Poll;
import io.gossip.integration.cluster.CallHistory.Call;
import io.gossip.integration.cluster.FailoverLoad.Connections;
import io.gossip.integration.cluster.ModelOperation.Kind;
import io.vertx.sqlclient.Row;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.assertj.core.api.SoftAssertions;

/** One failover under load, in the namespaces that {@link PostgresFailoverTest} creates. */
final class FailoverScenario {
  private static final Duration BEFORE_MOVE = Duration.ofSeconds(3);
  private static final Duration RECOVERY = Duration.ofSeconds(15);
  private static final int MIN_CALLS = 300;
  private static final Poll POLL = new Poll(Duration.ofSeconds(30), 200);

  enum Fault {
    CRASH,
    SILENT_HOST,
    SWITCHOVER
  }

  private final ReplicatedPostgres postgres;
  private final CallHistory history = new CallHistory();
  private final FailoverLoad load;
  private final SoftAssertions softly = new SoftAssertions();

  private FailoverScenario(ReplicatedPostgres postgres, Connections connections) {
    this.postgres = postgres;
    load = new FailoverLoad(postgres.database(), connections, history);
  }

  /**
   * Takes a {@link Fault} and {@link Connections}, and exits with 0 if all assertions hold. After a
   * failure it halts, because closing could hang; the servers end with the PID namespace.
   */
  public static void main(String[] args) throws Exception {
    Thread.setDefaultUncaughtExceptionHandler(
        (_, failure) -> {
          failure.printStackTrace();
          Runtime.getRuntime().halt(1);
        });
    var postgres = new ReplicatedPostgres();
    postgres.open();
    new FailoverScenario(postgres, Connections.valueOf(args[1])).run(Fault.valueOf(args[0]));
    postgres.close();
    System.exit(0);
  }

  private void run(Fault fault) throws Exception {
    load.start();
    POLL.untilEqual("a success of each kind", List.of(), () -> load.unserved(0, Long.MAX_VALUE));
    POLL.untilEqual(
        "enough calls before the fault", true, () -> load.successesSince(0) >= MIN_CALLS);
    POLL.untilEqual("the singleton", true, load::singletonRuns);

    long faultAt = history.now();
    failOver(fault);
    Thread.sleep(BEFORE_MOVE);
    long movedAt = history.now();
    postgres.moveName();
    String movedInDatabase = query("SELECT clock_timestamp()::text").getString(0);

    softly.check(() -> awaitRecovery(movedAt));
    // Without recovery, the checks that wait or call would only time out.
    boolean recovered = softly.errorsCollected().isEmpty();
    if (recovered) {
      softly.check(() -> awaitRenewals(movedInDatabase));
      checkSingleton(movedAt);
      Thread.sleep(RECOVERY.minusNanos(history.now() - movedAt));
      softly.check(() -> softly.assertThat(load.incrementOnIdleMember()).isEqualTo(1));
    }
    load.stop();
    if (recovered) {
      readFailedWrites();
      checkLocks();
    }
    checkCalls(movedAt);
    softly.assertAll();
    printSummary(faultAt, movedAt);
    load.close();
  }

  private void failOver(Fault fault) throws Exception {
    postgres.withholdCommitResponses();
    switch (fault) {
      case CRASH -> postgres.first.stop();
      case SILENT_HOST -> postgres.silenceFirstHost();
      case SWITCHOVER -> postgres.first.stopCleanly();
    }
    postgres.second.promote();
    if (fault == Fault.SWITCHOVER) {
      postgres.returnFirstAsLaggingStandby();
      // After these increments, every count that the standby returns is stale.
      for (String counter : RecordingCaller.COUNTERS) {
        long called = history.now();
        String update =
            "UPDATE gossip_counter SET value = value + 1 WHERE name = '%s' RETURNING value"
                .formatted(counter);
        long count = query(update).getLong(0);
        history.succeeded("SQL", ModelOperation.increment(counter), called, count);
      }
    }
  }

  private void awaitRecovery(long movedAt) throws Exception {
    new Poll(RECOVERY, POLL.intervalMillis())
        .untilEqual(
            "a success of each kind after the move",
            List.of(),
            () -> load.unserved(movedAt, movedAt + RECOVERY.toNanos()));
    POLL.untilEqual(
        "enough calls after the move", true, () -> load.successesSince(movedAt) >= MIN_CALLS);
  }

  /** Must precede {@link FencedLock#held}, which renews the lease. */
  private void awaitRenewals(String movedInDatabase) throws Exception {
    for (var lock : load.heldLocks.entrySet()) {
      String renewed =
          """
          SELECT count(*) FROM gossip_lock
          WHERE name = '%s' AND fence = %d AND until - interval '%d ms' > '%s'"""
              .formatted(
                  lock.getKey(),
                  lock.getValue().fence(),
                  FailoverLoad.LEASE_MILLIS,
                  movedInDatabase);
      POLL.untilEqual("a renewal of " + lock.getKey(), 1L, () -> query(renewed).getLong(0));
    }
  }

  private void checkSingleton(long movedAt) {
    softly.check(() -> POLL.untilEqual("the singleton after the move", true, load::singletonRuns));
    softly
        .assertThat(Duration.ofNanos(load.singletonEvents().getLast().answered() - movedAt))
        .as("time from the move to the last of %s", load.singletonEvents())
        .isLessThanOrEqualTo(RECOVERY);
  }

  private void readFailedWrites() throws Exception {
    long start = history.now();
    load.readFailedWrites();
    softly
        .assertThat(
            history.calls().stream().filter(call -> call.called() >= start && !call.succeeded()))
        .as("failures of the final reads")
        .isEmpty();
  }

  private void checkLocks() {
    load.heldLocks.forEach(
        (name, lock) ->
            softly.check(
                () -> softly.assertThat(within(30, lock.held())).as(name + " is held").isTrue()));
    softly.assertThat(load.lostLocks).as("lost locks").isEmpty();
  }

  private void checkCalls(long movedAt) {
    List<Call> failed = history.calls().stream().filter(call -> !call.succeeded()).toList();
    softly
        .assertThat(
            failed.stream()
                .filter(call -> !isDocumented(call))
                .collect(groupingBy(call -> String.valueOf(call.failure()), counting())))
        .as("failures other than the documented timeouts")
        .isEmpty();
    softly
        .assertThat(
            failed.stream()
                .filter(call -> call.answered() > movedAt + RECOVERY.toNanos())
                .limit(10))
        .as("failures after the time for recovery")
        .isEmpty();
    softly
        .assertThat(
            failed.stream()
                .filter(call -> call.operation().writesDespiteFailure())
                .anyMatch(call -> call.timedOutWith(CallHistory.NOT_APPLIED)))
        .as("the history has a write that was not applied")
        .isTrue();
    softly.assertThat(history.violations()).as("violations of linearizability").isEmpty();
  }

  private static boolean isDocumented(Call failed) {
    return failed.operation().kind() == Kind.LOCK
        ? failed.failure() instanceof TimeoutException
        : failed.timedOutWith(CallHistory.NOT_APPLIED) || failed.timedOutWith(CallHistory.UNKNOWN);
  }

  private void printSummary(long faultAt, long movedAt) {
    List<Call> calls = history.calls();
    System.out.printf(
        "Moved %.1f s after the fault; calls recovered %.1f s and the"
            + " singleton %.1f s after the move; %d successes before the fault and %d after the"
            + " move, %d calls not applied, %d unknown%n",
        (movedAt - faultAt) / 1e9,
        (load.firstSuccesses(movedAt).values().stream().reduce(movedAt, Math::max) - movedAt) / 1e9,
        (load.singletonEvents().getLast().answered() - movedAt) / 1e9,
        load.successesSince(0) - load.successesSince(faultAt),
        load.successesSince(movedAt),
        calls.stream().filter(call -> call.timedOutWith(CallHistory.NOT_APPLIED)).count(),
        calls.stream().filter(call -> call.timedOutWith(CallHistory.UNKNOWN)).count());
  }

  /** Asks the new primary directly. */
  private Row query(String sql) throws TimeoutException {
    return postgres.second.sql(sql).iterator().next();
  }
}
