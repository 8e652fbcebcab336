package io.gossip.shareddata.raft.data;

import io.gossip.shareddata.raft.model.ByteReader;
import io.gossip.shareddata.raft.model.ByteWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import org.jspecify.annotations.Nullable;

/**
 * Which writes a copy of the data contains. Each Raft group appends to the data of its predecessor,
 * so one position per group describes them all. No position is ever forgotten: a copy from that
 * group would then look like a separate branch, and need an operator.
 *
 * @param last the latest write to a map or counter; {@code null} if there has been none
 * @param reached how far the copy includes the log of each group that has written, oldest first
 */
public record WriteHistory(@Nullable Mark last, List<Mark> reached) {
  public static final WriteHistory EMPTY = new WriteHistory(null, List.of());

  /** An abridged history keeps this many of the latest groups, whoever it is meant for. */
  private static final int RECENT_GROUPS = 32;

  /** A log position in the group with the given origin, and its log time. */
  public record Mark(long origin, long index, long time) {
    /** The time distinguishes uncommitted entries from those that have replaced them. */
    boolean covers(Mark other) {
      return origin == other.origin && index >= other.index && time >= other.time;
    }

    void write(ByteWriter out) {
      out.number(origin).number(index).number(time);
    }

    static Mark read(ByteReader in) {
      return new Mark(in.number(), in.number(), in.number());
    }
  }

  public boolean written() {
    return last != null;
  }

  /** Whether this copy has every write of the other one. */
  public boolean contains(WriteHistory other) {
    Mark needed = other.last;
    return needed == null || reached.stream().anyMatch(mark -> mark.covers(needed));
  }

  /** The history after a write. */
  public WriteHistory writing(Mark write) {
    return new WriteHistory(write, reached).reaching(write);
  }

  /** The history after an entry that has changed no data. */
  WriteHistory reaching(Mark position) {
    if (last == null || last.origin != position.origin) {
      return this;
    }
    List<Mark> marks = new ArrayList<>(reached);
    marks.removeIf(mark -> mark.origin == position.origin);
    marks.add(position);
    return new WriteHistory(last, List.copyOf(marks));
  }

  /**
   * The part that other copies need for a comparison: the latest groups, and for each given origin
   * the last group up to it that has written.
   */
  WriteHistory abridged(NavigableSet<Long> origins) {
    List<Mark> kept = new ArrayList<>();
    for (int i = 0; i < reached.size(); i++) {
      Long wanted = origins.ceiling(reached.get(i).origin);
      if (i >= reached.size() - RECENT_GROUPS
          || origins.contains(reached.get(i).origin)
          || (wanted != null && wanted < reached.get(i + 1).origin)) {
        kept.add(reached.get(i));
      }
    }
    return new WriteHistory(last, List.copyOf(kept));
  }

  public ByteWriter write(ByteWriter out) {
    out.flag(last != null);
    if (last != null) {
      last.write(out);
    }
    return out.all(reached, (bytes, mark) -> mark.write(bytes));
  }

  public static WriteHistory read(ByteReader in) {
    return new WriteHistory(in.flag() ? Mark.read(in) : null, in.all(Mark::read));
  }
}
