package io.gossip.shareddata.raft.data;

import io.gossip.shareddata.raft.model.ByteReader;
import io.gossip.shareddata.raft.model.ByteWriter;
import java.util.NavigableSet;

/**
 * What a node tells others about its copy when Raft groups meet.
 *
 * @param size map entries and counters
 * @param bytes what counts towards {@code maxDataBytes}
 * @param lastWriteAt epoch milliseconds; 0 if there has been no write
 * @param highestToken no fencing token of the copy is higher
 */
public record DataSummary(
    WriteHistory history, long size, long bytes, long lastWriteAt, long highestToken) {
  /** The summary of a group in which nothing has been committed. */
  public static final DataSummary EMPTY = new DataSummary(WriteHistory.EMPTY, 0, 0, 0, 0);

  /** Describes a copy, whose history may include entries that are not applied yet. */
  public static DataSummary of(DataCopy copy, WriteHistory history) {
    DataStateMachine state = copy.state();
    WriteHistory.Mark last = history.last();
    return new DataSummary(
        history,
        state.size(),
        state.bytes(),
        last == null ? 0 : last.time() - state.clockSkew(),
        copy.position().index());
  }

  /** The same with only the part of the history that concerns copies of the given groups. */
  public DataSummary abridged(NavigableSet<Long> origins) {
    return new DataSummary(history.abridged(origins), size, bytes, lastWriteAt, highestToken);
  }

  /** The more advanced of two copies of one group. */
  public DataSummary max(DataSummary other) {
    boolean ahead = history.contains(other.history);
    if (ahead != other.history.contains(history)) {
      return ahead ? this : other;
    }
    return lastWriteAt >= other.lastWriteAt ? this : other;
  }

  public void write(ByteWriter out) {
    history.write(out).number(size).number(bytes).number(lastWriteAt).number(highestToken);
  }

  public static DataSummary read(ByteReader in) {
    return new DataSummary(
        WriteHistory.read(in), in.number(), in.number(), in.number(), in.number());
  }
}
