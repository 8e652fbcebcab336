package io.gossip.client;

import io.gossip.core.crdt.Stamp;

/**
 * A hybrid logical clock timestamp (Kulkarni et al. 2014). It is later than every timestamp that
 * the writer has seen, and close to the writer's wall clock.
 *
 * @param millis the greatest time seen, in epoch milliseconds
 * @param counter orders timestamps within the same millisecond
 * @param peer the writer, which breaks any remaining tie
 */
public record HybridTime(long millis, long counter, String peer) implements Comparable<HybridTime> {
  static HybridTime of(Stamp stamp) {
    return new HybridTime(stamp.millis(), stamp.counter(), stamp.peer());
  }

  private Stamp stamp() {
    return new Stamp(millis, counter, peer);
  }

  @Override
  public int compareTo(HybridTime other) {
    return stamp().compareTo(other.stamp());
  }
}
