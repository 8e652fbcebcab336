package io.gossip.shareddata.replicated;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.message.RaftCodec;
import io.gossip.shareddata.raft.model.ByteReader;
import io.gossip.shareddata.raft.model.ByteWriter;
import io.gossip.shareddata.raft.store.Disk;
import io.microraft.model.log.SnapshotChunk;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The intact rows of a damaged database. The log ends before its first unreadable entry, and an
 * unreadable chunk of the snapshot appears as an empty one.
 */
record SalvagedDisk(RaftDatabase database) implements Disk {
  @Override
  public void read(Table table, long first, long last, BiConsumer<Long, Bytes> rows) {
    NavigableMap<Long, Bytes> intact = new TreeMap<>();
    if (table == Table.SNAPSHOT) {
      // One query per chunk, because a damaged page ends a query.
      for (long key = first; key <= last; key++) {
        database.readIntact(table, key, key, intact::put);
      }
      fillGaps(intact, first, last);
    } else {
      database.readIntact(table, first, last, intact::put);
    }
    if (table == Table.LOG) {
      long gap = first;
      while (intact.containsKey(gap)) {
        gap++;
      }
      intact.tailMap(gap).clear();
    }
    intact.forEach(rows);
  }

  private static void fillGaps(NavigableMap<Long, Bytes> chunks, long first, long last) {
    if (chunks.isEmpty()) {
      return;
    }
    SnapshotChunk sample = RaftCodec.readChunk(new ByteReader(chunks.firstEntry().getValue()));
    for (long key = first; key <= last; key++) {
      chunks.putIfAbsent(key, emptyChunk(sample, (int) (key - first)));
    }
  }

  private static Bytes emptyChunk(SnapshotChunk sample, int number) {
    ByteWriter out = new ByteWriter();
    RaftCodec.writeChunk(
        RaftCodec.MODEL
            .createSnapshotChunkBuilder()
            .setIndex(sample.getIndex())
            .setTerm(sample.getTerm())
            .setSnapshotChunkIndex(number)
            .setSnapshotChunkCount(sample.getSnapshotChunkCount())
            .setGroupMembersView(sample.getGroupMembersView())
            .setOperation(new RaftCodec.Saved(List.of()))
            .build(),
        out);
    return out.done();
  }

  @Override
  public void write(List<Change> changes, Consumer<@Nullable String> done) {
    throw new UnsupportedOperationException("A damaged database cannot be written");
  }
}
