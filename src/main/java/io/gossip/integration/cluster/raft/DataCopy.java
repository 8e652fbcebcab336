package io.gossip.integration.cluster.raft;

import java.util.Comparator;

/**
 * The data of a replica, from which a successor group can start.
 *
 * @param clock continues the time of the log, so that entries expire on schedule
 */
record DataCopy(Position position, AgreedState state, LogClock clock) {
  /**
   * Orders copies by the group that they belong to, then by their last applied entry. The index
   * includes the fence base.
   */
  record Position(long succession, long index) {
    static final Position NONE = new Position(0, 0);
    static final Comparator<Position> ORDER =
        Comparator.comparingLong(Position::succession).thenComparingLong(Position::index);

    boolean isBefore(Position other) {
      return ORDER.compare(this, other) < 0;
    }

    void write(ByteWriter out) {
      out.number(succession).number(index);
    }

    static Position read(ByteReader in) {
      return new Position(in.number(), in.number());
    }
  }
}
