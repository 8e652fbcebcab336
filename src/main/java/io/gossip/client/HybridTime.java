package io.gossip.client;

/**
 * A hybrid logical clock timestamp (Kulkarni et al. 2014). It is later than every timestamp that
 * the writer has seen, and close to the writer's wall clock.
 *
 * @param millis the greatest time seen, in epoch milliseconds
 * @param counter orders timestamps within the same millisecond
 * @param peer the writer, which breaks any remaining tie
 */
public record HybridTime(long millis, long counter, String peer) implements Comparable<HybridTime> {
  /**
   * What is stamped further ahead of the reader's clock counts for nothing until the clock comes so
   * near: five minutes, as Kerberos allows clocks to differ (RFC 4120 §1.6). Else one broken or
   * forged clock would win for ever, because who has seen a stamp writes a later one.
   */
  static final long MAX_AHEAD_MILLIS = 300_000;

  /** Writes of one millisecond; after as many the next millisecond is begun ahead of time. */
  static final long MAX_COUNTER = 1L << 20;

  /** Before everything. */
  static final HybridTime NEVER = new HybridTime(0, 0, "");

  /** The time of what a peer writes now, after it has seen this. */
  HybridTime next(long now, String writer) {
    if (now > millis) {
      return new HybridTime(now, 0, writer);
    }
    return counter < MAX_COUNTER
        ? new HybridTime(millis, counter + 1, writer)
        : new HybridTime(millis + 1, 0, writer);
  }

  /** Whether an honest clock can have made this. */
  boolean plausible(long now) {
    return millis >= 0 && !ahead(millis, now) && counter >= 0 && counter <= MAX_COUNTER;
  }

  /** Whether something that is stamped so is to wait. */
  static boolean ahead(long millis, long now) {
    return millis > now + MAX_AHEAD_MILLIS;
  }

  HybridTime max(HybridTime other) {
    return compareTo(other) >= 0 ? this : other;
  }

  @Override
  public int compareTo(HybridTime other) {
    if (millis != other.millis) {
      return Long.compare(millis, other.millis);
    }
    return counter == other.counter
        ? peer.compareTo(other.peer)
        : Long.compare(counter, other.counter);
  }
}
