package io.gossip.shareddata.raft.store;

import io.gossip.shareddata.raft.store.Disk.Change;
import io.gossip.shareddata.raft.store.Disk.Delete;
import io.gossip.shareddata.raft.store.Disk.Put;
import io.gossip.shareddata.raft.store.Disk.Table;
import io.gossip.shareddata.raft.store.StoredState.Chunks;
import io.gossip.shareddata.raft.store.StoredState.ReplicaId;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStore;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Stores one replica through the {@link Journal}.
 *
 * <p>The log on disk is deleted only when a snapshot that covers it is complete. Local snapshots
 * can therefore be written in the background, or be skipped while the log is small in relation to
 * the data. A snapshot from the leader replaces the log, so each of its chunks is flushed.
 */
public final class DurableStore implements RaftStore {
  /** A snapshot is stored once the log has reached the size of the data divided by this. */
  private static final int DATA_PER_LOG = 4;

  private record Incoming(long index, Chunks chunks, BitSet received) {}

  private final Journal journal;
  private final LongSupplier generations;

  private @Nullable Incoming incoming;

  /** The chunks of the local snapshot that is being taken. */
  private @Nullable List<SnapshotChunk> local;

  private long dataBytes;
  private long snapshotBytes;
  private long logBytes;
  private long committedIndex;
  private boolean closed;

  DurableStore(Journal journal, LongSupplier generations) {
    this.journal = journal;
    this.generations = generations;
  }

  /** Continues with the replica that is on disk. */
  void resume(RestoredLog log) {
    snapshotBytes = log.snapshotBytes();
    logBytes = log.logBytes();
  }

  /** Replaces the replica that is on disk, but only after the new one's snapshot is complete. */
  void create(ReplicaId replica, List<SnapshotChunk> snapshot) {
    Chunks chunks = new Chunks(generations.getAsLong(), snapshot.size());
    units(chunks, snapshot).forEach(journal::add);
    journal.add(() -> StoredState.newReplica(replica, chunks));
    journal.flush();
  }

  /**
   * Notes the commit index, which is stored with later entries. The journal keeps its order, so the
   * disk has it only after this node's own flush, on which a leader's commit may depend.
   */
  public void committed(long index) {
    committedIndex = index;
  }

  /** Announces that the next chunks belong to a local snapshot of data of the given size. */
  public void takingSnapshot(long bytes) {
    dataBytes = bytes;
    local = new ArrayList<>();
  }

  /** Ignores all further calls, because another replica may take over the disk. */
  public void close() {
    cancelBackground();
    closed = true;
  }

  private void cancelBackground() {
    journal.background(List.of(), () -> {});
  }

  private void add(List<Change> changes) {
    if (!closed) {
      journal.add(() -> changes);
    }
  }

  private static List<Journal.Unit> units(Chunks chunks, List<SnapshotChunk> snapshot) {
    return snapshot.stream()
        .<Journal.Unit>map(chunk -> () -> List.of(StoredState.chunkRow(chunks, chunk)))
        .toList();
  }

  @Override
  public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState endpoint) {
    add(List.of(StoredState.votingRow(endpoint.isVoting())));
    flush();
  }

  /** The initial members are the group's first voters, which are stored with the replica. */
  @Override
  public void persistAndFlushInitialGroupMembers(RaftGroupMembersView members) {
    flush();
  }

  @Override
  public void persistAndFlushTerm(RaftTermPersistentState term) {
    add(List.of(StoredState.termRow(term)));
    flush();
  }

  @Override
  public void persistLogEntries(List<LogEntry> entries) {
    List<Change> rows = new ArrayList<>(entries.size());
    for (LogEntry entry : entries) {
      Put row = StoredState.entryRow(entry, committedIndex);
      logBytes += row.value().length();
      rows.add(row);
    }
    add(rows);
  }

  @Override
  public void truncateLogEntriesFrom(long index) {
    // A rolled-back majority can replace committed entries. Later rows would then name an index
    // beyond the log, and the directory could not be opened.
    committedIndex = Math.min(committedIndex, index - 1);
    add(List.of(new Delete(Table.LOG, index, Long.MAX_VALUE)));
  }

  /** Does nothing: the log on disk is truncated together with storing a snapshot. */
  @Override
  public void truncateLogEntriesUntil(long index) {}

  @Override
  public void persistSnapshotChunk(SnapshotChunk chunk) {

    List<SnapshotChunk> taken = local;
    if (closed) {
      return;
    }
    if (taken == null) {
      received(chunk);
      return;
    }
    taken.add(chunk);
    if (taken.size() == chunk.getSnapshotChunkCount()) {
      local = null;
      if (shouldStore(chunk.getIndex())) {
        storeInBackground(taken, chunk.getIndex());
      }
    }
  }

  private boolean shouldStore(long index) {
    boolean worthwhile = logBytes >= dataBytes / DATA_PER_LOG || dataBytes < snapshotBytes / 2;
    return worthwhile && !journal.hasBackground() && (incoming == null || incoming.index <= index);
  }

  private void storeInBackground(List<SnapshotChunk> snapshot, long index) {
    Chunks chunks = new Chunks(generations.getAsLong(), snapshot.size());
    incoming = null;
    logBytes = 0;
    snapshotBytes = dataBytes;
    journal.background(
        units(chunks, snapshot),
        () -> {
          add(StoredState.activate(chunks, index));
          flush();
        });
  }

  private void received(SnapshotChunk chunk) {
    Incoming snapshot = incoming;
    if (snapshot == null || snapshot.index != chunk.getIndex()) {
      cancelBackground();
      Chunks chunks = new Chunks(generations.getAsLong(), chunk.getSnapshotChunkCount());
      snapshot = new Incoming(chunk.getIndex(), chunks, new BitSet());
      incoming = snapshot;
    }
    add(List.of(StoredState.chunkRow(snapshot.chunks, chunk)));
    snapshot.received.set(chunk.getSnapshotChunkIndex());
    if (snapshot.received.cardinality() == snapshot.chunks.count()) {
      // MicroRaft transfers a snapshot only if the local log does not contain its last entry.
      add(StoredState.activate(snapshot.chunks, Long.MAX_VALUE));
      incoming = null;
      logBytes = 0;
    }
    flush();
  }

  @Override
  public void deleteSnapshotChunks(long index, int count) {
    Incoming abandoned = incoming;
    if (abandoned != null && abandoned.index == index) {
      incoming = null;
      Chunks chunks = abandoned.chunks;
      add(List.of(new Delete(Table.SNAPSHOT, chunks.key(0), chunks.key(chunks.count()))));
    }
  }

  @Override
  public void flush() {
    journal.flush();
  }
}
