package io.gossip.stack;

import io.gossip.stack.Faults.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Counts, for each acknowledged write, the copies that the configuration promises and that no
 * accident has destroyed. It never looks at where the product has put a write: one that was
 * acknowledged by too few copies must count as lost.
 */
final class Copies {
  /** A cluster that has been whole and undisturbed for this long has all its voters and copies. */
  static final long SETTLE_MILLIS = 10_000;

  private static final long CHECK_MILLIS = 250;

  /** An acknowledged write. */
  static final class Write {
    final String key;
    final long at;
    private int copies;

    /** Whether its copies are on disks, so that the end of a process destroys none. */
    private boolean durable;

    /** Null while nothing excuses its loss. */
    Fate excuse;

    Write(String key, long at) {
      this.key = key;
      this.at = at;
    }

    private void excuse(Fate fate) {
      excuse = excuse == null ? fate : excuse;
    }
  }

  private record Destruction(long at, Predicate<Write> affected) {}

  final List<Write> writes = new ArrayList<>();

  private final Cluster cluster;
  private final Setup setup;
  private final Groups groups;

  /** The size of the group that the configuration promises now. */
  private int voters = 1;

  private boolean durable;
  private long disturbedAt;
  private long workedAt;
  private final List<Destruction> destructions = new ArrayList<>();

  Copies(Cluster cluster) {
    this.cluster = cluster;
    this.setup = cluster.setup;
    this.groups = cluster.groups;
    disturbedAt = cluster.time.now();
    cluster.every(CHECK_MILLIS, this::check);
    if (setup.clustered()) {
      cluster.journal.coverage.add(Rule.WRITE_KEPT, process -> excusesNewWrites());
    }
    if (setup.raft()) {
      cluster.journal.coverage.add(Rule.COUNTS_UNIQUE, process -> excusesNewWrites());
    }
  }

  private boolean excusesNewWrites() {
    return groups.rolledBack() || (groups.diverged() && !onDisk());
  }

  /** The number of voters that a durable group has had, and that only a command lowers. */
  int durableVoters() {
    return durable ? voters : 0;
  }

  boolean settled() {
    return cluster.time.now() - disturbedAt >= SETTLE_MILLIS;
  }

  void acknowledged(String key, Calls.Call call) {
    groups.observe(call.caller);
    boolean separate = groups.separate();
    Write write = new Write(key, call.start);
    write.copies = separate ? 1 : voters / 2 + 1;
    write.durable = onDisk();
    // A copy may have been destroyed between the commit and its acknowledgement.
    for (Destruction each : destructions) {
      if (each.at >= call.start && each.affected.test(write) && --write.copies <= 0) {
        write.excuse(Fate.LAST_COPY_DESTROYED);
      }
    }
    if ((separate || groups.racing()) && !write.durable) {
      write.excuse(Fate.IN_MEMORY_MERGE);
    }
    if (groups.rolledBack()) {
      write.excuse(Fate.UNWITNESSED_ROLLBACK);
    }
    workedAt = Math.max(workedAt, call.start);
    writes.add(write);
  }

  /** Whether a write that is acknowledged now must be on disks. */
  private boolean onDisk() {
    return durable && !(groups.separate() && cluster.holders().stream().anyMatch(this::inMemory));
  }

  private boolean inMemory(AppProcess process) {
    return process.node.disk == null;
  }

  private void check() {
    long now = cluster.time.now();
    List<AppProcess> holders = cluster.holders();
    boolean disturbed =
        cluster.machines.stream()
                .anyMatch(each -> !each.up() || !each.process.active() || each.directoryDropped)
            || cluster.faults.recently(
                CHECK_MILLIS, each -> each.kind.separates() || each.kind == Kind.DISK);
    if (disturbed) {
      disturbedAt = now;
    }
    if (!setup.raft()) {
      return;
    }
    if (groups.separate()) {
      each(write -> !write.durable, Fate.IN_MEMORY_MERGE);
    }
    if (!durable) {
      shrink(holders);
    }
    // Only a write that succeeds shows that the group still has a quorum to replicate with.
    if (settled() && workedAt >= disturbedAt + SETTLE_MILLIS / 2) {
      settle(holders, now);
    }
  }

  /** An in-memory group follows the number of nodes that its leader can reach. */
  private void shrink(List<AppProcess> holders) {
    List<AppProcess> active = holders.stream().filter(AppProcess::active).toList();
    long reachable =
        active.stream()
            .mapToLong(one -> active.stream().filter(other -> inTouch(one, other)).count())
            .max()
            .orElse(0);
    voters = Math.max(1, Math.min(voters, setup.votersFor((int) reachable)));
    // Of two nodes, the one that does not vote keeps a copy too.
    int places = holders.size() == 2 ? 2 : Math.max(1, setup.votersFor(holders.size()));
    writes.forEach(
        write -> write.copies = write.durable ? write.copies : Math.min(write.copies, places));
  }

  private boolean inTouch(AppProcess one, AppProcess other) {
    return !one.paused() && !other.paused() && cluster.network.connects(one, other);
  }

  private void settle(List<AppProcess> holders, long now) {
    groups.settled(now - disturbedAt);
    if (groups.separate()) {
      return;
    }
    int disks = (int) holders.stream().filter(each -> !inMemory(each)).count();
    voters =
        disks == 0
            ? setup.votersFor(holders.size())
            : Math.max(durableVoters(), setup.votersFor(disks));
    durable = disks > 0;
    for (Write write : writes) {
      if (write.at < now - SETTLE_MILLIS / 2) {
        write.copies = durable ? Math.min(voters, disks) : voters;
      }
      write.durable = durable;
    }
  }

  void started(AppProcess process) {
    disturbedAt = cluster.time.now();
    if (setup.raft()) {
      groups.started(process);
    }
  }

  void killed(AppProcess process) {
    if (setup.raft() && cluster.holdsData(process.machine)) {
      destroy(write -> !write.durable);
    }
  }

  /** An orderly stop destroys a copy only if no node that was there before can take it over. */
  void closing(AppProcess process) {
    if (!setup.raft() || !cluster.holdsData(process.machine)) {
      return;
    }
    long begun = cluster.time.now();
    cluster.whenever(
        () -> !process.up(),
        () -> {
          boolean heir =
              cluster.holders().stream()
                  .anyMatch(each -> each.active() && each.startedAt < begun - 2_000);
          if (!heir) {
            each(
                write -> !write.durable && write.at <= process.endedAt(), Fate.LAST_COPY_DESTROYED);
          } else if (cluster.faults.between(begun, process.endedAt()).stream()
              .anyMatch(each -> each.kind.separates())) {
            destroy(write -> !write.durable);
          }
        });
  }

  /** A data directory has lost what was written since a time. */
  void diskLost(long since) {
    destroy(write -> write.at >= since - Carts.TIMEOUT_MILLIS);
  }

  /** A directory was rolled back to a time while some node that could notice it was absent. */
  void rolledBackUnwitnessed(long since) {
    groups.rolledBackUnwitnessed(since);
    each(write -> write.at >= since - Carts.TIMEOUT_MILLIS, Fate.UNWITNESSED_ROLLBACK);
  }

  /** An operator has removed a durable node from the group. */
  void decommissioned(int remainingDisks) {
    disturbedAt = cluster.time.now();
    voters = Math.min(voters, setup.votersFor(remainingDisks));
    writes.forEach(write -> write.copies = Math.min(write.copies, voters));
  }

  private void destroy(Predicate<Write> affected) {
    disturbedAt = cluster.time.now();
    destructions.add(new Destruction(disturbedAt, affected));
    each(write -> affected.test(write) && --write.copies <= 0, Fate.LAST_COPY_DESTROYED);
  }

  private void each(Predicate<Write> which, Fate excuse) {
    writes.stream().filter(which).forEach(write -> write.excuse(excuse));
  }
}
