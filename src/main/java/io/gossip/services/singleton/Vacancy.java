package io.gossip.services.singleton;

import io.gossip.services.Scheduler;
import io.gossip.services.calls.CallSeries;
import io.gossip.services.calls.Cause;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Records a candidate's starts of a singleton. A start is overdue for as long as the singleton runs
 * nowhere, so neither the pause between attempts nor an election that never ends hides the outage.
 */
final class Vacancy {
  /** Without a failed start, a vacancy is reported after this time. A takeover is shorter. */
  static final long OVERDUE_MILLIS = 30_000;

  private static final long CHECK_MILLIS = 1_000;
  private static final Cause NOT_ELECTED =
      Cause.of("no candidate has been allowed to start it for " + OVERDUE_MILLIS / 1_000 + " s");

  private final Scheduler host;
  private final CallSeries starts;
  private final BooleanSupplier inTransition;
  private @Nullable Runnable cancelCheck;
  private @Nullable Cause failure;
  private long since;

  /** The supplier tells whether an instance is starting or stopping, which has its own limit. */
  Vacancy(Scheduler host, CallSeries starts, BooleanSupplier inTransition) {
    this.host = host;
    this.starts = starts;
    this.inTransition = inTransition;
  }

  void started(long start) {
    starts.succeeded(start, host.now());
  }

  void failed(long start, Throwable cause) {
    failure = Cause.ofMessage(cause);
    starts.failed(start, host.now(), failure);
  }

  /** Sets whether this member is a candidate that sees no running instance. */
  void update(boolean vacant) {
    if (vacant && cancelCheck == null) {
      since = host.now();
      cancelCheck = host.after(CHECK_MILLIS, this::check);
    } else if (!vacant && (cancelCheck != null || failure != null)) {
      if (cancelCheck != null) {
        cancelCheck.run();
      }
      cancelCheck = null;
      failure = null;
      starts.reset();
    }
  }

  private void check() {
    cancelCheck = host.after(CHECK_MILLIS, this::check);
    long now = host.now();
    if (failure != null) {
      starts.overdue(since, now, failure);
    } else if (now - since >= OVERDUE_MILLIS && !inTransition.getAsBoolean()) {
      starts.overdue(since, now, NOT_ELECTED);
    }
  }
}
