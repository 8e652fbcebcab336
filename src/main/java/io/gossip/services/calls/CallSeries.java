package io.gossip.services.calls;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The outcomes of one kind of call to one subject, and the rule for whether they keep failing. */
public final class CallSeries {
  /** Failures are reported once they span this long, from the start of the first failed call. */
  public static final long FAILING_MILLIS = 3_000;

  /** A success ends them after this long without a failure. */
  private static final long QUIET_MILLIS = 5_000;

  /** Without further calls, they are reported for this long. */
  private static final long STALE_MILLIS = 60_000;

  /** An absence is noticed up to this long after the first call that it fails has started. */
  private static final long NOTICE_MILLIS = 5_000;

  /** After a return, calls may still fail for this long, until their links are open again. */
  private static final long RECONNECT_MILLIS = 1_000;

  private static final long NEVER = Long.MIN_VALUE / 2;

  /** The upper bounds of the {@link #durations}, in milliseconds. The last includes longer ones. */
  public static final List<Long> DURATION_BOUNDS =
      List.of(
          1L,
          2L,
          5L,
          10L,
          20L,
          50L,
          100L,
          200L,
          500L,
          1_000L,
          2_000L,
          5_000L,
          10_000L,
          20_000L,
          60_000L,
          600_000L,
          3_600_000L);

  /** The latest call that has failed, whether or not the failures have ended since. */
  public record LastFailure(CallKind kind, Cause cause, long at) {}

  /**
   * Calls that keep failing.
   *
   * @param all whether none succeeds in between
   * @param cause that of the latest failure
   * @param failedAt the time of the latest failure
   */
  public record Failing(CallKind kind, String subject, boolean all, Cause cause, long failedAt) {}

  /**
   * The calls that have ended.
   *
   * @param millis the sum of their durations
   */
  public record Totals(CallKind kind, String subject, long calls, long failed, long millis) {
    Totals plus(Totals other) {
      return new Totals(
          kind, subject, calls + other.calls, failed + other.failed, millis + other.millis);
    }
  }

  private final CallKind kind;
  private final String subject;
  private final long[] durations = new long[DURATION_BOUNDS.size()];
  private final Supplier<Absence> latestAbsence;
  private long calls;
  private long failed;
  private long millis;
  private long failingSince = NEVER;
  private long failedAt = NEVER;
  private long succeededAt = NEVER;
  private long latestFailedStart = NEVER;
  private long outdatedBefore = NEVER;
  private @Nullable Cause cause;
  private @Nullable LastFailure lastFailure;

  CallSeries(CallKind kind, String subject, Supplier<Absence> latestAbsence) {
    this.latestAbsence = latestAbsence;
    this.kind = kind;
    this.subject = subject;
  }

  /** Records a call that succeeded, or ended with an error that its handler returned on purpose. */
  public synchronized void succeeded(long start, long end) {
    count(end - start);
    succeededAt = end;
  }

  public synchronized void failed(long start, long end, Cause why) {
    count(end - start);
    failed++;
    lastFailure = new LastFailure(kind, why, end);
    latestFailedStart = Math.max(latestFailedStart, start);
    addFailure(start, end, why);
  }

  private void count(long duration) {
    calls++;
    millis += duration;
    int bucket = 0;
    // The clock drops fractions, so a call that seems to last 1 ms may have taken almost 2.
    while (bucket < durations.length - 1 && duration >= DURATION_BOUNDS.get(bucket)) {
      bucket++;
    }
    durations[bucket]++;
  }

  /** Records that a call should have succeeded by now. It is counted only when it ends. */
  public synchronized void overdue(long start, long now, Cause why) {
    latestFailedStart = now;
    addFailure(start, now, why);
  }

  private void addFailure(long start, long now, Cause why) {
    if (cause == null || recovered(now)) {
      failingSince = start;
    }
    failedAt = now;
    cause = why;
  }

  /** Ends the failures at once, because they are known to be over or no longer to matter. */
  public synchronized void reset() {
    cause = null;
  }

  /** Empty unless the calls keep failing. */
  public synchronized Optional<Failing> failing(long now) {
    if (cause == null
        || recovered(now)
        || outdated(now)
        || now - failedAt >= STALE_MILLIS
        || failedAt - failingSince < FAILING_MILLIS) {
      return Optional.empty();
    }
    // A request to all members ends with the silent one's failure, long after the other responses.
    boolean othersResponded = kind == CallKind.REQUEST && succeededAt >= latestFailedStart;
    boolean all = !othersResponded && failedAt - succeededAt >= FAILING_MILLIS;
    return Optional.of(new Failing(kind, subject, all, cause, failedAt));
  }

  /** Whether an absence that has ended explains all the failures. A later one continues them. */
  private boolean outdated(long now) {
    Absence absence = latestAbsence.get();
    long reconnectedAt = absence.until() + RECONNECT_MILLIS;
    boolean idle = failedAt < reconnectedAt && now >= absence.until() + Absence.CATCH_UP_MILLIS;
    if (failingSince >= absence.since() - NOTICE_MILLIS
        && (succeededAt >= absence.until() || idle)) {
      outdatedBefore = reconnectedAt;
    }
    return latestFailedStart < outdatedBefore;
  }

  private boolean recovered(long now) {
    return succeededAt >= failedAt && now - failedAt >= QUIET_MILLIS;
  }

  /** The time of the latest success; far in the past if there was none. */
  public synchronized long succeededAt() {
    return succeededAt;
  }

  /** The time at which the latest call ended, whatever its outcome. */
  public synchronized long endedAt() {
    return Math.max(succeededAt, failedAt);
  }

  public synchronized Optional<LastFailure> lastFailure() {
    return Optional.ofNullable(lastFailure);
  }

  /** The number of calls in each bucket of {@link #DURATION_BOUNDS}. */
  public synchronized long[] durations() {
    return durations.clone();
  }

  public synchronized Totals totals() {
    return new Totals(kind, subject, calls, failed, millis);
  }
}
