package io.gossip.node.transport;

import io.gossip.node.stats.MonotonicClock;

/**
 * SWIM's protocol period, driven by the periodic timer. After a pause, a periodic Vert.x timer
 * delivers all missed ticks at once; they start a single period, so a pause causes no burst of
 * probes. Used on the node's context only.
 */
public final class ProtocolPeriod {
  private final NodeResources resources;
  private final MonotonicClock clock;
  private final long periodMillis;
  private boolean running;
  private long nextTickAt;
  private long lastPeriodAt = Long.MIN_VALUE;

  public ProtocolPeriod(NodeResources resources, MonotonicClock clock, long periodMillis) {
    this.resources = resources;
    this.clock = clock;
    this.periodMillis = periodMillis;
  }

  /** Starts the timer unless it is already running. */
  void start(long delayMillis, Runnable onPeriod) {
    if (!running) {
      running = true;
      resources.startTimer(delayMillis, periodMillis, () -> tick(onPeriod));
      nextTickAt = clock.elapsed() + delayMillis;
    }
  }

  /** How late the pending tick is, in milliseconds; 0 if it is not yet due. */
  long overdueMillis() {
    return running ? Math.max(0, clock.elapsed() - nextTickAt) : 0;
  }

  void stop() {
    running = false;
    resources.cancelTimer();
  }

  private void tick(Runnable onPeriod) {
    long now = clock.elapsed();
    // A timer never fires early: if it appears to, start() read the clock late.
    long dueAt = Math.min(nextTickAt, now);
    try {
      if (running && dueAt > lastPeriodAt) {
        lastPeriodAt = now;
        onPeriod.run();
      }
    } finally {
      nextTickAt = dueAt + periodMillis;
    }
  }
}
