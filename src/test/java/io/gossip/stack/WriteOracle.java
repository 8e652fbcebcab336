package io.gossip.stack;

import io.gossip.member.Bytes;
import io.gossip.monitoring.health.Health;
import io.gossip.monitoring.health.Severity;
import io.gossip.shareddata.encoding.Values;
import io.gossip.shareddata.raft.Consensus;
import io.gossip.shareddata.raft.SimulatedDisk;
import io.gossip.shareddata.raft.data.AllEntries;
import io.gossip.shareddata.raft.data.Backup;
import io.gossip.shareddata.raft.data.DataCopy;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.store.Storage;
import io.gossip.shareddata.raft.store.StoredReplica;
import io.gossip.stack.Copies.Write;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Decides the fate of each acknowledged write to shared data. */
final class WriteOracle {
  private static final long READ_MILLIS = 11_000;

  private final Cluster cluster;

  WriteOracle(Cluster cluster) {
    this.cluster = cluster;
  }

  /** The keys that every one of these processes can read. */
  Set<String> served(List<AppProcess> readers) {
    List<Future<Set<String>>> reads = readers.stream().map(cluster.writers::read).toList();
    cluster.await(READ_MILLIS, Future.join(reads));
    if (reads.isEmpty() || !reads.stream().allMatch(Future::succeeded)) {
      return Set.of();
    }
    Set<String> common = new HashSet<>(reads.get(0).result());
    reads.forEach(read -> common.retainAll(read.result()));
    return Collections.unmodifiableSet(common);
  }

  /** The keys in a node's own copy, which an operator can save without a quorum. */
  Set<String> stored(AppProcess process) {
    Set<String> keys = new HashSet<>();
    Consensus consensus = process.node.raft.inUse();
    Backup backup =
        consensus == null ? null : consensus.localBackup().exceptionally(none -> null).join();
    if (backup != null) {
      Backup.Header.decode(backup.next());
      for (Bytes record = backup.next(); record != null; record = backup.next()) {
        for (Operation entry : Backup.decode(record)) {
          if (entry.name().equals(Writers.MAP)) {
            keys.add(Values.decode(entry.key()));
          }
        }
      }
    }
    return keys;
  }

  /** The keys in the directories that a node has set aside. */
  Set<String> setAside(AppProcess process) {
    Set<String> keys = new HashSet<>();
    for (SimulatedDisk aside : process.node.disk.replaced) {
      StoredReplica replica = Storage.read(aside).contents().takeReplica();
      DataCopy copy = replica == null ? null : replica.finish(process.node.raft);
      List<Bytes> entries = copy == null ? List.of() : AllEntries.of(copy.state(), Writers.MAP);
      for (int i = 0; i < entries.size(); i += 2) {
        keys.add(Values.decode(entries.get(i)));
      }
    }
    return keys;
  }

  /** Whether a member's health has a critical finding with this code. */
  boolean reports(AppProcess process, String code) {
    Health health = cluster.await(1_000, process.health());
    return health.findings().stream()
        .anyMatch(each -> each.code().equals(code) && each.severity() == Severity.CRITICAL);
  }

  /**
   * Judges the writes so far. All data directories must be in use.
   *
   * @return the writes that are served or reported, and whose loss nothing would excuse
   */
  List<Write> judge(List<AppProcess> readers) {
    List<Write> writes =
        cluster.copies.writes.stream().filter(each -> !SessionLayer.wrote(each)).toList();
    Set<String> served = served(readers);
    Set<String> reported = new HashSet<>();
    for (AppProcess process : cluster.setup.raft() ? readers : List.<AppProcess>of()) {
      if (reports(process, "quorum") || reports(process, "data-conflict")) {
        reported.addAll(stored(process));
      }
    }
    for (Write write : writes) {
      Fate fate =
          served.contains(write.key)
              ? Fate.SERVED
              : reported.contains(write.key)
                  ? Fate.REPORTED
                  : write.excuse == null ? Fate.LOST : write.excuse;
      cluster.journal.writes.merge(fate, 1, Integer::sum);
      if (fate == Fate.LOST) {
        lost(write, "is neither served nor reported");
      }
    }
    return writes.stream()
        .filter(each -> each.excuse == null)
        .filter(each -> served.contains(each.key) || reported.contains(each.key))
        .toList();
  }

  void lost(Write write, String how) {
    cluster.journal.broken(
        Rule.WRITE_KEPT, write.key + ", written at " + cluster.journal.at(write.at) + ", " + how);
  }
}
