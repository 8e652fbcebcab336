package io.gossip.node.stats;

import java.util.function.LongSupplier;

/**
 * Epoch milliseconds that never go back. When the host's clock is set forward, as by a time server
 * after the boot, this one follows with the next {@link #follow}; when it is set back, this one
 * runs a tenth slower until both are the same. So nothing that a peer measures is far from true.
 */
public final class MonotonicClock {
  /** A host's clock is adjusted by less all the time. */
  private static final long MIN_STEP_MILLIS = 1_000;

  private static final long SLOWER_BY = 10;

  private final LongSupplier wall;
  private final LongSupplier nanos;
  private final long startNanos;
  private final long startMillis;
  private long heldBack;

  /** By how much this one was ahead when it was last compared, and since when it runs slower. */
  private long tooFar;

  private long slowerFrom;
  private long stepped;

  public MonotonicClock() {
    this(System::currentTimeMillis, System::nanoTime);
  }

  /**
   * A clock of a host.
   *
   * @param wall its time of day, which may be set
   * @param nanos never set
   */
  public MonotonicClock(LongSupplier wall, LongSupplier nanos) {
    this.wall = wall;
    this.nanos = nanos;
    startMillis = wall.getAsLong();
    startNanos = nanos.getAsLong();
  }

  public long now() {
    return startMillis + ticks() + stepped;
  }

  /** Milliseconds since the start, without the steps forward: for whoever waits. */
  public long ticks() {
    long elapsed = elapsed();
    return elapsed - heldBack - held(elapsed);
  }

  /** What running slower has made since {@link #heldBack} was counted. */
  private long held(long elapsed) {
    return Math.min((elapsed - slowerFrom) / SLOWER_BY, tooFar);
  }

  /** Looks at the host's clock; the answer is by how much this one has just been set forward. */
  public long follow() {
    long ahead = wall.getAsLong() - now();
    long elapsed = elapsed();
    long held = held(elapsed);
    heldBack += held;
    slowerFrom = held < tooFar ? slowerFrom + held * SLOWER_BY : elapsed;
    tooFar = ahead <= -MIN_STEP_MILLIS ? -ahead : 0;
    if (ahead < MIN_STEP_MILLIS) {
      return 0;
    }
    stepped += ahead;
    return ahead;
  }

  /** Real milliseconds since the start, as Vert.x timers count them. */
  public long elapsed() {
    return (nanos.getAsLong() - startNanos) / 1_000_000;
  }
}
