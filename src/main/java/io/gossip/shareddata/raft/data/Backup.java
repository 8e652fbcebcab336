package io.gossip.shareddata.raft.data;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.model.ByteReader;
import io.gossip.shareddata.raft.model.ByteWriter;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Kind;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The maps and counters at one log position, as the records of a snapshot file: a header, then
 * lists of entries and counters. It shares keys and values with the replica, and encodes one record
 * at a time. Locks and caller records are omitted, because their owners are running processes.
 */
public final class Backup {
  /**
   * The first record.
   *
   * @param createdAt epoch milliseconds on the clock of the source node
   * @param source the ID of that node
   * @param logTime the time of the log, to which expiry times refer
   * @param highestToken no fencing token was higher
   */
  public record Header(long createdAt, String source, long logTime, long highestToken) {
    Bytes encode() {
      return new ByteWriter()
          .number(createdAt)
          .text(source)
          .number(logTime)
          .number(highestToken)
          .done();
    }

    public static Header decode(Bytes record) {
      ByteReader in = new ByteReader(record);
      return new Header(in.number(), in.text(), in.number(), in.number());
    }
  }

  /**
   * What a backup contains.
   *
   * @param maps the number of entries in each map, by name
   */
  public record Summary(Header header, Map<String, Long> maps, long counters) {}

  private final Deque<List<Operation>> parts = new ArrayDeque<>();
  private @Nullable Header header;

  public Backup(DataCopy copy, String source, long createdAt) {
    header = new Header(createdAt, source, copy.state().time(), copy.position().index());
    copy.state().save(parts::add);
  }

  /** Encodes and releases the next record. Returns {@code null} after the last one. */
  public @Nullable Bytes next() {
    Header first = header;
    if (first != null) {
      header = null;
      return first.encode();
    }
    List<Operation> part = parts.poll();
    return part == null
        ? null
        : new ByteWriter()
            .all(part.stream().filter(Backup::isData).toList(), (out, each) -> each.write(out))
            .done();
  }

  private static boolean isData(Operation saved) {
    return saved.kind() == Kind.IS_ENTRY
        || (saved.kind() == Kind.IS_COUNTER && !saved.name().equals(Capacity.REFUSALS));
  }

  public static List<Operation> decode(Bytes record) {
    List<Operation> part = new ByteReader(record).all(Operation::read);
    if (!part.stream().allMatch(Backup::isData)) {
      throw new IllegalArgumentException("a record is neither a map entry nor a counter");
    }
    return part;
  }

  /**
   * Counts the contents without keeping them in memory.
   *
   * @throws IllegalArgumentException if a record is malformed
   */
  public static Summary summarize(Iterator<Bytes> records) {
    Header header = Header.decode(records.next());
    Map<String, Long> maps = new TreeMap<>();
    long counters = 0;
    while (records.hasNext()) {
      for (Operation saved : decode(records.next())) {
        if (saved.kind() == Kind.IS_ENTRY) {
          maps.merge(saved.name(), 1L, Long::sum);
        } else {
          counters++;
        }
      }
    }
    return new Summary(header, maps, counters);
  }
}
