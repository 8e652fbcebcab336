package io.gossip.shareddata.postgres;

import io.gossip.shareddata.calls.BackendFault;
import io.gossip.shareddata.postgres.PostgresFailures.Misconfigured;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks which steps of a call are failing, and reports the cause. While a step fails, one call at
 * a time tries it, after a growing pause, and the others wait for the outcome. Confined to the
 * {@link PostgresThread}.
 */
final class Backoff {
  /** The steps that all calls share. Each statement is a further step, named by its SQL. */
  static final String LOGIN = "login";

  static final String PRIMARY = "primary";
  static final String TABLES = "tables";

  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");
  private static final long MIN_PAUSE_MILLIS = 100;
  private static final long MAX_OUTAGE_PAUSE_MILLIS = 2_000;
  private static final long MAX_MISCONFIGURED_PAUSE_MILLIS = 10_000;

  /** A shorter outage is a restart or a failover, which health need not report. */
  private static final long REPORT_MILLIS = 10_000;

  /** A step that no call has tried for this long is forgotten. The purge tries more often. */
  private static final long FORGET_MILLIS = 100_000;

  private static final long LOG_MILLIS = 300_000;

  private final PostgresThread thread;
  private final Consumer<Optional<BackendFault>> report;
  private final Map<String, Failing> failing = new HashMap<>();
  private final Map<String, Long> loggedAt = new HashMap<>();
  private boolean recoveryUnlogged;
  private boolean closed;

  Backoff(PostgresThread thread, Consumer<Optional<BackendFault>> report) {
    this.thread = thread;
    this.report = report;
  }

  private final class Failing {
    final String step;
    final long since = PostgresThread.now();
    final SequencedSet<Promise<Void>> waiting = new LinkedHashSet<>();
    Throwable cause;
    long failedAt;
    boolean paused;
    PostgresThread.Timer pause = PostgresThread.Timer.NONE;
    PostgresThread.Timer expiry = PostgresThread.Timer.NONE;

    Failing(String step, Throwable cause) {
      this.step = step;
      this.cause = cause;
    }

    /** An outage is tried more often, because leases expire during it. */
    void pause() {
      long lasted = PostgresThread.now() - since;
      long millis =
          cause instanceof Misconfigured
              ? Math.clamp(lasted, MIN_PAUSE_MILLIS, MAX_MISCONFIGURED_PAUSE_MILLIS)
              : Math.clamp(lasted / 8, MIN_PAUSE_MILLIS, MAX_OUTAGE_PAUSE_MILLIS);
      paused = true;
      pause.cancel();
      pause = thread.schedule(millis, this::admitOne);
    }

    void admitOne() {
      paused = false;
      if (!waiting.isEmpty()) {
        pause();
        waiting.removeFirst().complete();
      }
    }

    void end() {
      pause.cancel();
      expiry.cancel();
      List.copyOf(waiting).forEach(Promise::tryComplete);
    }

    boolean isReported() {
      return cause instanceof Misconfigured || failedAt - since >= REPORT_MILLIS;
    }

    BackendFault fault() {
      return new BackendFault(
          PostgresFailures.problem(cause),
          PostgresFailures.advice(cause),
          List.of(LOGIN, PRIMARY, TABLES).contains(step));
    }
  }

  /**
   * Completes when a call may try this step. Fails if another call finds it {@link Misconfigured}.
   *
   * @param call stops waiting once it has completed
   */
  Future<Void> admit(String step, Future<?> call) {
    Failing failed = failing.get(step);
    if (failed == null) {
      return Future.succeededFuture();
    }
    Promise<Void> admitted = Promise.promise();
    failed.waiting.add(admitted);
    call.onComplete(_ -> failed.waiting.remove(admitted));
    if (!failed.paused) {
      failed.admitOne();
    }
    return admitted.future();
  }

  void succeeded(String step) {
    if (failing.containsKey(step)) {
      if (recoveryUnlogged && failing.size() == 1) {
        recoveryUnlogged = false;
        LOG.info("PostgreSQL is available again");
      }
      forget(step);
    }
  }

  void failed(String step, Throwable cause) {
    if (closed) {
      return;
    }
    Failing failed = failing.computeIfAbsent(step, _ -> new Failing(step, cause));
    failed.cause = cause;
    failed.failedAt = PostgresThread.now();
    failed.pause();
    failed.expiry.cancel();
    failed.expiry = thread.schedule(FORGET_MILLIS, () -> forget(step));
    recoveryUnlogged |= log(cause);
    report();
    if (cause instanceof Misconfigured) {
      List<Promise<Void>> refused = List.copyOf(failed.waiting);
      failed.waiting.clear();
      refused.forEach(call -> call.tryFail(cause));
    }
  }

  /** Logs a failure unless the same one was logged recently, and returns whether it did. */
  boolean log(Throwable cause) {
    long now = PostgresThread.now();
    loggedAt.values().removeIf(time -> now - time >= LOG_MILLIS);
    String problem = PostgresFailures.problem(cause);
    if (loggedAt.putIfAbsent(problem, now) != null) {
      return false;
    }
    if (cause instanceof Misconfigured) {
      LOG.error("{}", cause.getMessage());
    } else {
      LOG.warn("{}. Retrying", problem);
    }
    return true;
  }

  /** The latest failure that holds back the calls with this statement. */
  @Nullable Throwable cause(String sql) {
    return failing.values().stream()
        .filter(failed -> List.of(LOGIN, PRIMARY, TABLES, sql).contains(failed.step))
        .max(Comparator.comparingLong(failed -> failed.failedAt))
        .map(failed -> failed.cause)
        .orElse(null);
  }

  void close() {
    closed = true;
    List.copyOf(failing.keySet()).forEach(this::forget);
  }

  private void forget(String step) {
    Failing failed = failing.remove(step);
    if (failed != null) {
      report();
      failed.end();
    }
  }

  private void report() {
    report.accept(
        failing.values().stream()
            .filter(Failing::isReported)
            .sorted(Comparator.comparingLong(failed -> -failed.since))
            .map(Failing::fault)
            .max(Comparator.comparing(BackendFault::stopsAllCalls)));
  }
}
