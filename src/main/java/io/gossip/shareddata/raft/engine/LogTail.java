package io.gossip.shareddata.raft.engine;

import io.gossip.shareddata.raft.data.DataStateMachine;
import io.gossip.shareddata.raft.data.WriteHistory;
import io.gossip.shareddata.raft.message.RetainedLog;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.store.DurableStore;
import io.gossip.shareddata.raft.store.RestoredLog;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.NopRaftStore;
import io.microraft.persistence.RaftStore;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Watches what MicroRaft stores, to know the entries that are not applied yet. Any of them may have
 * been acknowledged, so they count when the data is compared or outlives its replica.
 */
final class LogTail {
  /** Their indexes are consecutive. */
  private final Deque<LogEntry> entries = new ArrayDeque<>();

  private @Nullable SnapshotChunk latestChunk;
  private CommittedEntry committed = CommittedEntry.NONE;
  private LongConsumer appending = index -> {};

  LogTail(@Nullable RestoredLog restored) {
    if (restored != null) {
      entries.addAll(restored.entries());
      latestChunk = restored.snapshot().stream().findFirst().orElse(null);
    }
  }

  /** Before each append, the listener is told the index of its first entry. */
  void onAppend(LongConsumer listener) {
    appending = listener;
  }

  /** One chunk, which describes its whole snapshot. That snapshot may be incomplete. */
  @Nullable SnapshotChunk latestChunk() {
    return latestChunk;
  }

  /** The index of the last entry; 0 if all are applied. */
  long lastIndex() {
    return entries.isEmpty() ? 0 : entries.getLast().getIndex();
  }

  /** The first entry up to the index that is not a membership change; {@code null} if none. */
  @Nullable LogEntry firstOperation(long upTo) {
    for (LogEntry entry : entries) {
      if (entry.getOperation() instanceof RetainedLog.Payload) {
        return entry.getIndex() <= upTo ? entry : null;
      }
    }
    return null;
  }

  CommittedEntry committed() {
    return committed;
  }

  /** Notes that the entry or the snapshot with this index is committed. */
  void committed(long index) {
    if (index <= committed.index()) {
      return;
    }
    if (latestChunk != null && latestChunk.getIndex() == index) {
      committed = new CommittedEntry(index, latestChunk.getTerm());
      return;
    }
    for (LogEntry entry : entries) {
      if (entry.getIndex() == index) {
        committed = new CommittedEntry(index, entry.getTerm());
        return;
      }
    }
  }

  void applied(long index) {
    committed(index);
    while (!entries.isEmpty() && entries.getFirst().getIndex() <= index) {
      entries.removeFirst();
    }
  }

  private void truncate(long index) {
    while (!entries.isEmpty() && entries.getLast().getIndex() >= index) {
      entries.removeLast();
    }
  }

  private void append(List<LogEntry> added) {
    if (!added.isEmpty()) {
      appending.accept(added.get(0).getIndex());
      // An installed snapshot may have replaced the log without a truncation.
      truncate(added.get(0).getIndex());
      assert entries.isEmpty() || lastIndex() + 1 == added.get(0).getIndex() : lastIndex();
      entries.addAll(added);
    }
  }

  /** The last entry that may change a map or counter; {@code null} if there is none. */
  WriteHistory.@Nullable Mark lastWrite(Group group) {
    for (Iterator<LogEntry> rest = entries.descendingIterator(); rest.hasNext(); ) {
      LogEntry entry = rest.next();
      if (entry.getOperation() instanceof RetainedLog.Payload payload
          && payload.operation().kind().changesData()) {
        return new WriteHistory.Mark(group.origin(), entry.getIndex(), payload.operation().time());
      }
    }
    return null;
  }

  /** Applies the entries after the index. */
  void applyTo(DataStateMachine state, long after) {
    for (LogEntry entry : entries) {
      if (entry.getIndex() > after && entry.getOperation() instanceof RetainedLog.Payload payload) {
        state.apply(entry.getIndex(), payload.operation());
      }
      state.reached(entry.getIndex());
    }
  }

  /** The store for MicroRaft, which skips its flushes only for a {@code NopRaftStore}. */
  RaftStore watching(@Nullable DurableStore durable) {
    return durable == null ? new Volatile() : new Durable(durable);
  }

  private final class Volatile extends NopRaftStore {
    @Override
    public void persistLogEntries(List<LogEntry> added) {
      append(added);
    }

    @Override
    public void truncateLogEntriesFrom(long index) {
      truncate(index);
    }

    @Override
    public void persistSnapshotChunk(SnapshotChunk chunk) {
      latestChunk = chunk;
    }
  }

  private final class Durable implements RaftStore {
    private final DurableStore store;

    Durable(DurableStore store) {
      this.store = store;
    }

    @Override
    public void persistLogEntries(List<LogEntry> added) {
      append(added);
      store.persistLogEntries(added);
    }

    @Override
    public void truncateLogEntriesFrom(long index) {
      truncate(index);
      store.truncateLogEntriesFrom(index);
    }

    @Override
    public void persistSnapshotChunk(SnapshotChunk chunk) {
      latestChunk = chunk;
      store.persistSnapshotChunk(chunk);
    }

    @Override
    public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState endpoint) {
      store.persistAndFlushLocalEndpoint(endpoint);
    }

    @Override
    public void persistAndFlushInitialGroupMembers(RaftGroupMembersView members) {
      store.persistAndFlushInitialGroupMembers(members);
    }

    @Override
    public void persistAndFlushTerm(RaftTermPersistentState term) {
      store.persistAndFlushTerm(term);
    }

    @Override
    public void truncateLogEntriesUntil(long index) {
      store.truncateLogEntriesUntil(index);
    }

    @Override
    public void deleteSnapshotChunks(long index, int count) {
      store.deleteSnapshotChunks(index, count);
    }

    @Override
    public void flush() {
      store.flush();
    }
  }
}
