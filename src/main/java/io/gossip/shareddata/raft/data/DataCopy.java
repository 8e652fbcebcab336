package io.gossip.shareddata.raft.data;

import io.gossip.shareddata.raft.model.ByteReader;
import io.gossip.shareddata.raft.model.ByteWriter;
import java.util.Comparator;

/**
 * The data of a replica, from which a successor group can start.
 *
 * @param clock continues the time of the log, so that entries expire on schedule
 */
public record DataCopy(Position position, DataStateMachine state, LogClock clock) {
  /** The same data, which a recovery chooses only if no other copy exists. */
  public DataCopy asLastResort() {
    return new DataCopy(new Position(1, 1), state, clock);
  }

  /**
   * Orders copies by the group that they belong to, then by their last applied entry. The index
   * includes the fence base.
   */
  public record Position(long succession, long index) {
    public static final Position NONE = new Position(0, 0);
    public static final Comparator<Position> ORDER =
        Comparator.comparingLong(Position::succession).thenComparingLong(Position::index);

    public boolean isBefore(Position other) {
      return ORDER.compare(this, other) < 0;
    }

    public void write(ByteWriter out) {
      out.number(succession).number(index);
    }

    public static Position read(ByteReader in) {
      return new Position(in.number(), in.number());
    }
  }
}
