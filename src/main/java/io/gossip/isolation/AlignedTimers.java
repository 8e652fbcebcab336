package io.gossip.isolation;

import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Makes the periodic checks of a process fire together. Most of the cost of a short check is waking
 * a thread and refilling the CPU's caches, which checks that coincide pay only once.
 */
@NullMarked
public final class AlignedTimers {
  private static final long GRID_MILLIS = 1_000;

  private AlignedTimers() {}

  /** Like {@link Vertx#setPeriodic}, but the first period is up to a second shorter. */
  public static long setPeriodic(Vertx vertx, long periodMillis, Handler<Long> check) {
    return vertx.setPeriodic(delay(periodMillis), periodMillis, check);
  }

  /** The time until the next check with this period, from 1 ms to the period. */
  public static long delay(long periodMillis) {
    return delay(periodMillis, TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
  }

  static long delay(long periodMillis, long now) {
    return periodMillis - Math.floorMod(now, Math.min(periodMillis, GRID_MILLIS));
  }
}
