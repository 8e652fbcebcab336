package io.gossip;

import java.util.stream.LongStream;

/**
 * The seeds of randomized tests. They are fixed, so that a change is not rejected for a fault that
 * it did not cause. {@code -DfirstSeed=N} selects others, {@code -Dseeds=N} sets their number, and
 * {@code -Dseed=N} repeats one. A failure message should contain "seed N" for the test summary.
 */
public final class Seeds {
  private static final long FIRST = 1;

  private Seeds() {}

  /** The seed of a test that runs once. */
  public static long first() {
    return Long.getLong("seed", Long.getLong("firstSeed", FIRST));
  }

  /** The seeds of a test that runs {@code count} times by default. */
  public static LongStream stream(int count) {
    return exactly(Integer.getInteger("seeds", count));
  }

  /** Like {@link #stream}, for a test that is too slow to follow {@code -Dseeds}. */
  public static LongStream exactly(int count) {
    return LongStream.range(first(), first() + (single() ? 1 : count));
  }

  public static boolean single() {
    return Long.getLong("seed") != null;
  }

  /** Only the default seeds are known to draw every rare case. */
  public static boolean defaults() {
    return !single() && first() == FIRST && Integer.getInteger("seeds") == null;
  }
}
