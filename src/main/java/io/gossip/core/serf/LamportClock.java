package io.gossip.core.serf;

/** A logical clock (serf §3): begins at 1 and only rises. */
final class LamportClock {
  /** No honest clock comes so far; a much larger time would leave no room to go on. */
  private static final long FAR = 1L << 62;

  /** A time that is later than ours by less counts in any case, or all clocks would end there. */
  private static final long NEAR = 1L << 32;

  private long time = 1;

  long time() {
    return time;
  }

  /** The current time, which is then over. */
  long next() {
    return time++;
  }

  /** Moves past a time that somebody else has used; false if no clock can show it. */
  boolean witness(long seen) {
    if (seen < 0 || seen >= end()) {
      return false;
    }
    if (seen >= time) {
      time = seen + 1;
    }
    return true;
  }

  /** Catches up with the clock of another, as far as that may be true. */
  void follow(long shown) {
    if (shown > 0 && shown < FAR + FAR / 2) {
      witness(Math.min(shown, end()) - 1);
      witness(Math.min(shown, end()) - 1); // beyond the first end there is another
    }
  }

  private long end() {
    return Math.max(FAR, time + NEAR);
  }
}
