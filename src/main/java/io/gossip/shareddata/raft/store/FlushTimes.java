package io.gossip.shareddata.raft.store;

import java.util.Arrays;
import java.util.function.LongSupplier;

/** How long a disk takes to flush. */
final class FlushTimes {
  /** The median of three ignores a single outlier, and follows a change after two flushes. */
  private static final int SAMPLES = 3;

  /** A replica flushes more often than this, even in an idle group. */
  private static final long CURRENT_MILLIS = 15_000;

  private final LongSupplier clock;
  private final long[] samples = new long[SAMPLES];
  private int next;
  private long completedAt = Long.MIN_VALUE;
  private long startedAt = Long.MAX_VALUE;

  FlushTimes(LongSupplier clock) {
    this.clock = clock;
  }

  void started() {
    startedAt = clock.getAsLong();
  }

  void completed() {
    if (completedAt == Long.MIN_VALUE) {
      Arrays.fill(samples, pendingMillis());
    }
    samples[next] = pendingMillis();
    next = (next + 1) % SAMPLES;
    startedAt = Long.MAX_VALUE;
    completedAt = clock.getAsLong();
  }

  /** The time of the recent flushes or of the one in progress; 0 for a disk that is not in use. */
  long currentMillis() {
    boolean used = completedAt > clock.getAsLong() - CURRENT_MILLIS;
    return Math.max(used ? recentMillis() : 0, pendingMillis());
  }

  /** The median of the latest completed flushes. */
  long recentMillis() {
    long[] sorted = samples.clone();
    Arrays.sort(sorted);
    return sorted[SAMPLES / 2];
  }

  /** How long the flush in progress has taken so far; 0 if there is none. */
  long pendingMillis() {
    return startedAt == Long.MAX_VALUE ? 0 : clock.getAsLong() - startedAt;
  }
}
