package io.gossip.shareddata.raft.store;

import io.gossip.member.internal.Newest;
import io.gossip.shareddata.raft.message.BootstrapPaxos;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.store.StoredState.ReplicaId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** What a node remembers about Raft groups and its replicas, on disk if it has one. */
public final class Persistence {
  private static final int MAX_GROUPS = 16;

  /** A disk that takes longer for one flush counts as hanging. */
  private static final long STALL_MILLIS = 5_000;

  private final String self;
  private final Journal journal;
  private final FlushTimes flushes;
  private final Map<Group, Long> latestReplicas = Newest.added(MAX_GROUPS);
  private final boolean durable;
  private @Nullable GroupView savedView;
  private BootstrapPaxos.@Nullable Vote savedVote;
  private @Nullable Group storedGroup;

  /** Whether the stored data may be deleted when a replica of another group takes its place. */
  private boolean dispensable;

  private boolean decommissioned;
  private long generation;

  public Persistence(
      String self, LongSupplier clock, @Nullable Storage storage, Consumer<String> failed) {
    this.self = self;
    flushes = new FlushTimes(clock);
    durable = storage != null;
    journal = new Journal(storage == null ? null : storage.disk(), flushes, failed);
    if (storage != null) {
      StoredState stored = storage.contents();
      savedView = stored.view();
      generation = stored.chunks().generation();
      stored.former().forEach(each -> latestReplicas.put(each.group(), each.number()));
      ReplicaId replica = stored.replica();
      if (replica != null) {
        latestReplicas.put(replica.group(), replica.number());
      }
      // A crash may have left the chunks of an incomplete snapshot.
      long unused = stored.chunks().key(stored.chunks().count());
      journal.save(
          StoredState.idRow(self), new Disk.Delete(Disk.Table.SNAPSHOT, unused, Long.MAX_VALUE));
    }
  }

  public boolean durable() {
    return durable;
  }

  /** Runs actions once everything that was saved before them is durable. */
  public Executor whenFlushed() {
    return journal;
  }

  /** The time of the recent flushes, including one in progress. */
  public long flushMillis() {
    return flushes.currentMillis();
  }

  /** Whether the disk holds the data of a replica. */
  public boolean stores() {
    return storedGroup != null;
  }

  /** Whether this node may start replicas at all. */
  public boolean canHost() {
    return !decommissioned;
  }

  /** The error of the latest write; {@code null} if it has succeeded. */
  public @Nullable String error() {
    return journal.error();
  }

  /** Whether a write has failed or hangs, so that nothing can be acknowledged for now. */
  public boolean stalled() {
    return journal.error() != null || flushes.pendingMillis() >= STALL_MILLIS;
  }

  /** Whether a write has not succeeded yet. */
  public boolean busy() {
    return journal.busy();
  }

  /** Repeats the write that has failed, if any. */
  public void retry() {
    journal.retry();
  }

  /** The time of the flushes that have completed recently. */
  public long recentFlushMillis() {
    return flushes.recentMillis();
  }

  public void decommission() {
    decommissioned = true;
  }

  /** The number of this node's latest replica in the group, or -1. */
  public long latestReplica(Group group) {
    return latestReplicas.getOrDefault(group, -1L);
  }

  public void saveView(GroupView view) {

    GroupView saved = savedView;
    if (saved == null || !saved.group().equals(view.group()) || saved.index() < view.index()) {
      savedView = view;
      journal.save(StoredState.viewRow(view));
    }
  }

  public void saveVote(BootstrapPaxos.Vote vote) {
    if (!vote.equals(savedVote)) {
      savedVote = vote;
      journal.save(StoredState.voteRow(vote));
    }
  }

  /** Returns the store of the replica that was found on disk. */
  public DurableStore resume(RestoredLog log) {
    storedGroup = log.group();
    DurableStore store = new DurableStore(journal, () -> ++generation);
    store.resume(log);
    return store;
  }

  /** Records a new replica, and returns its store if this node has a disk. */
  public @Nullable DurableStore create(Group group, long number, @Nullable RestoredLog seed) {
    latestReplicas.put(group, number);
    if (!durable) {
      return null;
    }
    if (seed == null) {
      clear(group);
    }
    if (latestReplicas.size() > 1) {
      Disk.Change former = formerRow();
      journal.add(() -> List.of(former));
    }
    storedGroup = group;
    dispensable = false;
    DurableStore store = new DurableStore(journal, () -> ++generation);
    store.create(new ReplicaId(group, number), seed == null ? List.of() : seed.snapshot());
    return store;
  }

  private Disk.Change formerRow() {
    return StoredState.formerRow(
        latestReplicas.entrySet().stream()
            .map(each -> new ReplicaId(each.getKey(), each.getValue()))
            .toList());
  }

  /** Says whether the group that this node now follows has stored all writes that are on disk. */
  public void dispensable(boolean contained) {
    dispensable = contained;
  }

  /** Keeps the stored replica from running again, but not its data. */
  public void retire() {
    journal.save(StoredState.retiredRow());
  }

  /**
   * Removes the stored data. It is deleted if it is dispensable or belongs to the given group,
   * which has removed the replica. Otherwise its files are set aside.
   */
  public void clear(Group current) {
    if (stores() && (dispensable || current.equals(storedGroup))) {
      journal.add(StoredState::eraseReplica);
      journal.flush();
      storedGroup = null;
    } else {
      setAside();
    }
  }

  /** Moves the stored data, if any, to where no replica uses or deletes it. */
  public void setAside() {
    if (stores()) {
      savedVote = null;
      journal.save(new Disk.SetAside(), StoredState.idRow(self), formerRow());
      if (savedView != null) {
        journal.save(StoredState.viewRow(savedView));
      }
    }
    storedGroup = null;
  }

  public void close() {
    journal.close();
  }
}
