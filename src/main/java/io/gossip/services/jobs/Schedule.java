package io.gossip.services.jobs;

import java.time.Instant;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The due times of a job, in epoch milliseconds. */
@FunctionalInterface
public interface Schedule {
  /** Stands for the next due time of a job that has none. */
  long NEVER = Long.MAX_VALUE;

  /**
   * Returns the first due time after the given time, or {@link #NEVER}.
   *
   * @throws RuntimeException if the application's function fails or breaks its rule
   */
  long after(long time);

  /** Counts from the epoch, so that all members agree whenever they start. */
  static Schedule every(long periodMillis) {
    return time -> (Math.floorDiv(time, periodMillis) + 1) * periodMillis;
  }

  /** Checks each result of the application's function. */
  static Schedule of(Function<Instant, @Nullable Instant> next) {
    return time -> {
      Instant given = Instant.ofEpochMilli(time);
      Instant result = next.apply(given);
      if (result == null || result.isAfter(Instant.ofEpochMilli(NEVER))) {
        return NEVER;
      }
      if (!result.isAfter(given)) {
        throw new IllegalArgumentException(
            "next must return a time after %s, was %s".formatted(given, result));
      }
      // Rounded down, the due time would precede the result, which the function would then repeat.
      return result.plusNanos(999_999).toEpochMilli();
    };
  }
}
