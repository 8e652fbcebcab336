package io.gossip.integration.cluster.calls;

import java.net.SocketException;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Decides from the outcomes of one node's calls whether they keep failing. Times are milliseconds
 * of one monotonic clock. Thread-safe.
 */
public final class CallOutcomes {
  /** How Vert.x and both backends report that a lock stayed with its holder. */
  private static final String LOCK_BUSY = "Timed out waiting to get lock";

  /** Failures are reported once they span this long, from the start of the first failed call. */
  private static final long FAILING_MILLIS = 3_000;

  /** A success ends them after this long without a failure. */
  private static final long QUIET_MILLIS = 5_000;

  /** The same for a success of another kind, if the failing kind is no longer called. */
  private static final long SUPERSEDED_MILLIS = 15_000;

  /** Without further calls, they are reported for this long. */
  private static final long STALE_MILLIS = 60_000;

  private static final long CALLING_MILLIS = 600_000;
  private static final int MAX_CAUSE_LENGTH = 300;
  private static final long NEVER = Long.MIN_VALUE / 2;

  /**
   * Calls of one kind that keep failing.
   *
   * @param all whether none succeeds in between
   * @param cause the latest failure
   */
  public record Failing(CallKind kind, boolean all, Throwable cause) {
    /** The cause for other members. Only known messages are sure to quote no key or value. */
    public String publicCause() {
      String message = cause.getMessage();
      boolean known =
          cause instanceof TimeoutException
              || cause instanceof RejectedExecutionException
              || cause instanceof SocketException;
      if (!known || message == null) {
        return cause.getClass().getName();
      }
      return message.length() > MAX_CAUSE_LENGTH
          ? message.substring(0, MAX_CAUSE_LENGTH) + "…"
          : message;
    }
  }

  private static final class Series {
    long failingSince = NEVER;
    long failedAt = NEVER;
    long succeededAt = NEVER;
    @Nullable Throwable cause;

    boolean recovered(long now) {
      return succeededAt >= failedAt && now - failedAt >= QUIET_MILLIS;
    }
  }

  private final Map<CallKind, Series> series = new EnumMap<>(CallKind.class);
  private long calledAt = NEVER;
  private long succeededAt = NEVER;

  /** Whether a call has failed, as opposed to having succeeded or found its lock taken. */
  static boolean failed(@Nullable Throwable failure) {
    return failure != null
        && (failure.getCause() != null
            || !String.valueOf(failure.getMessage()).startsWith(LOCK_BUSY));
  }

  /** Records a call; {@code failure} is {@code null} for a success. */
  public synchronized void ended(CallKind kind, long start, long end, @Nullable Throwable failure) {
    calledAt = end;
    Series calls = series.computeIfAbsent(kind, first -> new Series());
    if (!failed(failure)) {
      calls.succeededAt = end;
      succeededAt = end;
      return;
    }
    if (calls.recovered(end)) {
      calls.failingSince = start;
    }
    calls.failedAt = end;
    calls.cause = failure;
  }

  /** Whether the application has made a call in the last ten minutes. */
  public synchronized boolean calling(long now) {
    return now - calledAt < CALLING_MILLIS;
  }

  /** The worst kind of calls that keeps failing. */
  public synchronized Optional<Failing> failing(long now) {
    return series.entrySet().stream()
        .flatMap(each -> failing(each.getKey(), each.getValue(), now).stream())
        .max(Comparator.comparing(Failing::all));
  }

  private Optional<Failing> failing(CallKind kind, Series calls, long now) {
    Throwable cause = calls.cause;
    if (cause == null
        || calls.recovered(now)
        || now - calls.failedAt >= (succeededAt > calls.failedAt ? SUPERSEDED_MILLIS : STALE_MILLIS)
        || calls.failedAt - calls.failingSince < FAILING_MILLIS) {
      return Optional.empty();
    }
    return Optional.of(
        new Failing(kind, calls.failedAt - calls.succeededAt >= FAILING_MILLIS, cause));
  }
}
