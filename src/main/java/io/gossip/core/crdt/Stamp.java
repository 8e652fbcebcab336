package io.gossip.core.crdt;

import java.util.Comparator;

/**
 * A timestamp of a hybrid logical clock (Kulkarni et al. 2014).
 *
 * @param millis the greatest time that the writer had seen, in epoch milliseconds
 * @param counter orders timestamps within the same millisecond
 * @param peer the writer, which breaks any remaining tie
 */
public record Stamp(long millis, long counter, String peer) implements Comparable<Stamp> {
  /**
   * A part that is stamped further ahead of the reader's clock is ignored until then. One faulty or
   * forged clock would otherwise win for ever. Kerberos allows the same skew (RFC 4120 §1.6).
   */
  static final long MAX_AHEAD_MILLIS = 300_000;

  /** The writes of one millisecond. Further ones take the next millisecond. */
  static final long MAX_COUNTER = 1L << 20;

  /** Precedes all other timestamps. */
  static final Stamp NEVER = new Stamp(0, 0, "");

  private static final Comparator<Stamp> ORDER =
      Comparator.comparingLong(Stamp::millis)
          .thenComparingLong(Stamp::counter)
          .thenComparing(Stamp::peer);

  /** The timestamp of a write by a peer that has seen this one. */
  Stamp next(long now, String writer) {
    if (now > millis) {
      return new Stamp(now, 0, writer);
    }
    return counter < MAX_COUNTER
        ? new Stamp(millis, counter + 1, writer)
        : new Stamp(millis + 1, 0, writer);
  }

  boolean wellFormed() {
    return millis >= 0 && counter >= 0 && counter <= MAX_COUNTER;
  }

  @Override
  public int compareTo(Stamp other) {
    return ORDER.compare(this, other);
  }
}
