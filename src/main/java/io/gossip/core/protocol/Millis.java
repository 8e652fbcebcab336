package io.gossip.core.protocol;

import org.jspecify.annotations.NullMarked;

/**
 * Arithmetic for durations that have no upper limit. Users write {@code Long.MAX_VALUE} for
 * "never", and an overflow would turn that into "at once".
 */
@NullMarked
public final class Millis {
  private Millis() {}

  /** Adds a duration to a time or another duration, up to {@code Long.MAX_VALUE}. */
  public static long plus(long start, long duration) {
    return duration > 0 && start > Long.MAX_VALUE - duration ? Long.MAX_VALUE : start + duration;
  }

  /** Multiplies a duration by a positive factor, up to {@code Long.MAX_VALUE}. */
  static long times(long duration, long factor) {
    return duration > Long.MAX_VALUE / factor ? Long.MAX_VALUE : duration * factor;
  }
}
