package io.gossip.shareddata.raft;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.data.Backup;
import io.gossip.shareddata.raft.data.DataStateMachine;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupSize;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.SnapshotRecord;
import io.gossip.shareddata.raft.store.Disk;
import io.gossip.shareddata.raft.store.Persistence;
import io.gossip.shareddata.raft.store.RestoredLog;
import io.gossip.shareddata.raft.store.Storage;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Turns the records of a {@link Backup} into the only voter of a new Raft group. */
public final class BackupRestore {
  private BackupRestore() {}

  /**
   * Writes the voter to an empty disk. The group has a data ID of its own, so that it never merges
   * with the group from which the backup was taken.
   *
   * @param id the Raft ID of the voter, which no node has used
   * @param nowMicros the current time; it keeps fencing tokens above those issued after the backup
   * @return the ID of the restored data, when everything is flushed
   * @throws IllegalArgumentException if a record is malformed
   */
  public static CompletableFuture<Long> write(
      Iterator<Bytes> records, Disk disk, String id, long nowMicros) {
    Backup.Header header = Backup.Header.decode(records.next());
    List<Operation> saved = new ArrayList<>();
    saved.add(
        new SnapshotRecord.Header(header.logTime(), 0, 0, Bytes.EMPTY, GroupSize.NONE).encode());
    records.forEachRemaining(record -> saved.addAll(Backup.decode(record)));

    long origin = Math.max(nowMicros, header.highestToken() + Group.FENCE_MARGIN);
    Group group = new Group(1, 1, origin, id, List.of(id));
    DataStateMachine state = new DataStateMachine(group.fenceBase(), lock -> {});
    state.load(saved.iterator());

    CompletableFuture<Long> flushed = new CompletableFuture<>();
    Persistence persistence =
        new Persistence(
            id,
            () -> 0,
            Storage.read(disk),
            error -> flushed.completeExceptionally(new IllegalStateException(error)));
    persistence.create(group, 0, RestoredLog.seeded(group, state.parts(), header.highestToken()));
    persistence.saveView(GroupView.of(group));
    persistence.whenFlushed().execute(() -> flushed.complete(group.dataId()));
    return flushed;
  }
}
