package io.gossip.services.keyed;

import io.gossip.services.Scheduler;
import org.jspecify.annotations.Nullable;

/** Applies member failures in batches, as a {@link FailureSchedule} says. Single-threaded. */
public final class FailureBatcher {
  private final FailureSchedule schedule = new FailureSchedule();
  private final Scheduler scheduler;
  private final Runnable apply;
  private @Nullable Runnable cancelTimer;

  /**
   * Creates a batcher.
   *
   * @param apply adopts the current member list
   */
  public FailureBatcher(Scheduler scheduler, Runnable apply) {
    this.scheduler = scheduler;
    this.apply = apply;
  }

  /** A member has failed. Applies the change now or later. */
  public void failed() {
    long now = scheduler.now();
    long delay = schedule.failed(now) - now;
    if (delay <= 0) {
      flush();
    } else {
      cancel();
      cancelTimer = scheduler.after(delay, this::flush);
    }
  }

  /** Whether failures are waiting to be applied. */
  public boolean holding() {
    return cancelTimer != null;
  }

  /** Applies the current member list now, including the failures that are waiting. */
  public void flush() {
    cancel();
    schedule.applied();
    apply.run();
  }

  private void cancel() {
    if (cancelTimer != null) {
      cancelTimer.run();
      cancelTimer = null;
    }
  }
}
