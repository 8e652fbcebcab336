package io.gossip.shareddata.raft.store;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.store.Disk.Table;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Durable tables of numbered rows. {@link StoredState} defines their contents. */
public interface Disk {
  /** The tables. */
  enum Table {
    METADATA,
    LOG,
    SNAPSHOT
  }

  /** A change to one table. */
  sealed interface Change {}

  /** Inserts or replaces a row. */
  record Put(Table table, long key, Bytes value) implements Change {}

  /** Deletes the rows in an inclusive range. */
  record Delete(Table table, long first, long last) implements Change {
    static Delete all(Table table) {
      return new Delete(table, 0, Long.MAX_VALUE);
    }
  }

  /**
   * Keeps all rows under another name, and continues with empty tables. The changes before it are
   * committed first, as a transaction of their own.
   */
  record SetAside() implements Change {}

  /** Visits the rows in an inclusive range, in ascending order. Blocks; used only at startup. */
  void read(Table table, long first, long last, BiConsumer<Long, Bytes> rows);

  /**
   * Applies the changes in one transaction and flushes it, without blocking the caller. Only one
   * write may be in progress. After an error, the next call repeats the same changes.
   *
   * @param done called later on the {@code Host}'s thread, with an error message or {@code null}
   */
  void write(List<Change> changes, Consumer<@Nullable String> done);

  /**
   * Describes a current or recent fault that no write may have reported; empty if there is none.
   */
  default String notice() {
    return "";
  }
}
