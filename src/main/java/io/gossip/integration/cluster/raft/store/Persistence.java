package io.gossip.integration.cluster.raft.store;

import io.gossip.integration.cluster.raft.message.BootstrapPaxos;
import io.gossip.integration.cluster.raft.model.Group;
import io.gossip.integration.cluster.raft.model.GroupView;
import io.gossip.integration.cluster.raft.store.StoredState.ReplicaId;
import io.gossip.member.Newest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What a node remembers about Raft groups and its replicas, on disk if it has one. */
public final class Persistence {
  private static final int MAX_GROUPS = 16;

  private final Journal journal;
  private final Map<Group, Long> latestReplicas = Newest.added(MAX_GROUPS);
  private final boolean durable;
  private @Nullable GroupView savedView;
  private @Nullable Group storedGroup;
  private @Nullable String fault;
  private boolean writeFailed;
  private boolean decommissioned;
  private long generation;

  public Persistence(String self, @Nullable Storage storage, Consumer<String> failed) {
    durable = storage != null;
    journal =
        new Journal(
            storage == null ? null : storage.disk(),
            error -> {
              writeFailed = true;
              failed.accept(error + ". Fix the cause and restart the node");
            });
    if (storage != null) {
      StoredState stored = storage.contents();
      savedView = stored.view();
      generation = stored.chunks().generation();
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

  /** Whether the disk holds data of this group or of one with the same lineage. */
  public boolean stores(Group group) {
    return storedGroup != null && !holdsOtherData(group);
  }

  private boolean holdsOtherData(Group group) {
    return storedGroup != null && storedGroup.lineage() != group.lineage();
  }

  /** Whether this node may start replicas at all. */
  public boolean canHost() {
    return fault == null && !decommissioned;
  }

  public boolean canHost(Group group) {
    return canHost() && !holdsOtherData(group);
  }

  /** Why the disk cannot be used until the node restarts. */
  public @Nullable String fault() {
    return fault;
  }

  public void fail(String cause) {
    fault = cause;
  }

  public boolean writeFailed() {
    return writeFailed;
  }

  public void decommission() {
    decommissioned = true;
  }

  /** The number of this node's latest replica in the group, or -1. */
  public long latestReplica(Group group) {
    return latestReplicas.getOrDefault(group, -1L);
  }

  public void saveView(GroupView view) {
    if (holdsOtherData(view.group())) {
      return;
    }
    GroupView saved = savedView;
    if (saved == null || !saved.group().equals(view.group()) || saved.index() < view.index()) {
      savedView = view;
      journal.save(StoredState.viewRow(view));
    }
  }

  public void saveVote(BootstrapPaxos.Vote vote) {
    journal.save(StoredState.voteRow(vote));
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
    storedGroup = group;
    DurableStore store = new DurableStore(journal, () -> ++generation);
    store.create(new ReplicaId(group, number), seed == null ? List.of() : seed.snapshot());
    return store;
  }

  /** Deletes the data of a replica that the group has removed. */
  public void erase(Group group) {
    if (fault == null && stores(group)) {
      storedGroup = null;
      journal.add(StoredState::eraseReplica);
      journal.flush();
    }
  }

  public void close() {
    journal.close();
  }
}
