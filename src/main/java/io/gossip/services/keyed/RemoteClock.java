package io.gossip.services.keyed;

/**
 * Converts times to the monotonic clock of another endpoint, which states it in each
 * acknowledgement. The result is late by at most {@link #MAX_LATE_MILLIS} and the drift. It is
 * early only until the first fast acknowledgement. No wall clock is involved.
 */
final class RemoteClock {
  /** Two clocks are assumed to drift apart by at most 1 ms in this time. */
  private static final long DRIFT_MILLIS = 2_000;

  /** A clock that was first read in a slow transfer must not let requests start after their end. */
  private static final long MAX_LATE_MILLIS = 10;

  private boolean known;
  private long offset;
  private long measuredAt;

  /** False until the first acknowledgement. */
  boolean known() {
    return known;
  }

  long at(long now) {
    return now + offsetAt(now);
  }

  private long offsetAt(long now) {
    return offset + (now - measuredAt) / DRIFT_MILLIS;
  }

  /** The other clock showed this time at some moment between the two local ones. */
  void observed(long sent, long received, long remote) {
    long earlier = offsetAt(received);
    if (!known || remote - received > earlier) {
      offset = Math.min(remote - sent, remote - received + MAX_LATE_MILLIS);
    } else if (remote - sent <= earlier) {
      offset = remote - sent;
    } else {
      return;
    }
    known = true;
    measuredAt = received;
  }
}
