package io.gossip.stack;

import io.gossip.shareddata.raft.Consensus;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides when the manual allows two members to have unrelated locks and tokens. Only an injected
 * accident opens such an excuse. The data IDs of the nodes can only narrow it: members with the
 * same ID are checked against each other, and the excuse ends when one ID is left.
 */
final class Groups {
  /** In-memory groups must have met and merged after this long without faults. */
  private static final long MERGE_MILLIS = 30_000;

  private static final long CHECK_MILLIS = 100;

  /** For this long, a member may still rely on a lease from a group that it has left. */
  private static final long LEASE_MILLIS = 3_000 + CHECK_MILLIS;

  /** The circumstances in which a member has used a token. */
  record Source(AppProcess holder, long at, Set<Long> dataIds) {}

  private enum Cause {
    /** Nodes without data could not find the nodes with data. */
    SEPARATION,
    /** Nodes that start together, and outnumber the older ones, may meet each other first. */
    RACE,
    ROLLBACK
  }

  /** The time in which an accident has its effect. */
  private final class Excuse {
    final Cause cause;
    final long start = now();
    long end = Long.MAX_VALUE;

    /** For a rollback, the time from which grants may be forgotten. */
    long forgottenFrom = Long.MAX_VALUE;

    /** The IDs that were in use during it. */
    final Set<Long> dataIds = new HashSet<>();

    Excuse(Cause cause) {
      this.cause = cause;
    }

    boolean covers(long moment) {
      return start <= moment && moment < end;
    }
  }

  private final Cluster cluster;
  private final List<Excuse> excuses = new ArrayList<>();

  /** When each process has last used each data ID. */
  private final Map<AppProcess, Map<Long, Long>> used = new HashMap<>();

  private long settledAt;

  Groups(Cluster cluster) {
    this.cluster = cluster;
    if (cluster.setup.raft()) {
      cluster.every(CHECK_MILLIS, this::check);
    }
  }

  private long now() {
    return cluster.time.now();
  }

  private void check() {
    if (cluster.faults.recently(0, each -> each.kind.separates())) {
      checkNewcomers();
    }
    cluster.running().forEach(this::observe);
  }

  // The causes

  /** Called when a process starts, and when it need no longer wait for its seeds. */
  void mayCreate() {
    boolean dataStopped =
        cluster.machines.stream()
            .filter(each -> each.disk != null && each.disk.bytes() > 0)
            .anyMatch(each -> !each.up() || each.directoryDropped);
    List<AppProcess> holders = cluster.holders();
    // Nodes without data that find no node with data create a group, although data exists.
    if (cluster.faults.recently(0, each -> each.kind.separates())
        || cluster.seedIsDown()
        || (dataStopped && holders.stream().allMatch(this::newcomer))) {
      checkNewcomers();
    }
  }

  void started(AppProcess process) {
    mayCreate();
    List<AppProcess> holders = cluster.holders();
    long together =
        holders.stream().filter(each -> newcomer(each) && each.startedAt >= now() - 100).count();
    long older = cluster.running().stream().filter(each -> each.startedAt < now() - 100).count();
    boolean outnumbered = !cluster.setup.oneSeed() && older > cluster.running().size() - older - 1;
    if (together >= Math.max(2, cluster.setup.expectNodes())
        && together < holders.size()
        && !outnumbered
        && !cluster.copies.writes.isEmpty()) {
      begin(Cause.RACE).end = now() + Copies.SETTLE_MILLIS / 2;
    }
    if (process.machine.foreign) {
      allowSeparateGroups();
    }
  }

  /** Whether a process has no data directory with contents, and may not have met the others. */
  private boolean newcomer(AppProcess process) {
    return process.node.startedEmpty && process.startedAt >= settledAt;
  }

  /** Called while the nodes without data may be unable to find those with data. */
  void checkNewcomers() {
    if (cluster.holders().stream()
            .filter(each -> newcomer(each) && !cluster.reach.seeking(each))
            .count()
        >= cluster.setup.expectNodes()) {
      allowSeparateGroups();
    }
  }

  private void allowSeparateGroups() {
    if (unresolved().stream().noneMatch(each -> each.cause == Cause.SEPARATION)) {
      cluster.journal.note("separate groups may arise");
      begin(Cause.SEPARATION);
    }
  }

  void rolledBackUnwitnessed(long since) {
    begin(Cause.ROLLBACK).forgottenFrom = since;
  }

  private Excuse begin(Cause cause) {
    Excuse excuse = new Excuse(cause);
    // The data of a stopped machine returns with its directory.
    for (AppProcess process : cluster.processes) {
      if (process.endedAt() >= settledAt) {
        excuse.dataIds.addAll(usedSince(process, settledAt));
      }
    }
    excuses.add(excuse);
    return excuse;
  }

  /** All machines run, shared data works, and no fault has been in place for this long. */
  void settled(long millis) {
    settledAt = now();
    // Durable groups stay separate until an operator chooses one.
    if (!unresolved().isEmpty()
        && (cluster.running().stream().map(Groups::group).distinct().count() == 1
            || (!cluster.setup.durable() && millis >= MERGE_MILLIS))) {
      cluster.journal.note("from now on, there must be one group");
      unresolved().forEach(each -> each.end = now() + LEASE_MILLIS);
    }
  }

  private List<Excuse> unresolved() {
    return excuses.stream().filter(each -> each.end == Long.MAX_VALUE).toList();
  }

  private List<Excuse> open() {
    return excuses.stream().filter(each -> each.covers(now())).toList();
  }

  // The members

  /** Null if the process uses none. */
  private static Group group(AppProcess process) {
    Consensus consensus = process.node.raft.inUse();
    GroupView view = consensus == null ? null : consensus.status().group();
    return view == null ? null : view.group();
  }

  void observe(AppProcess process) {
    Group group = cluster.setup.raft() ? group(process) : null;
    if (group != null) {
      long id = group.dataId();
      if (used.computeIfAbsent(process, first -> new HashMap<>()).put(id, now()) == null) {
        cluster.journal.note(process + " uses the data " + id);
      }
      open().forEach(each -> each.dataIds.add(id));
    }
  }

  /** Describes the source of the tokens that a process uses now. */
  Source source(AppProcess process) {
    observe(process);
    return new Source(process, now(), usedSince(process, now() - LEASE_MILLIS));
  }

  private Set<Long> usedSince(AppProcess process, long since) {
    Map<Long, Long> last = used.getOrDefault(process, Map.of());
    return last.keySet().stream().filter(id -> last.get(id) >= since).collect(Collectors.toSet());
  }

  // The excuses

  /** Whether an accident has led to several groups that may not have merged yet. */
  boolean separate() {
    return severalGroups(Cause.SEPARATION);
  }

  /** Whether new nodes have just created a group, which will yield to the older one. */
  boolean racing() {
    return severalGroups(Cause.RACE);
  }

  private boolean severalGroups(Cause cause) {
    return open().stream().anyMatch(each -> each.cause == cause && each.dataIds.size() > 1);
  }

  /** Whether a majority that has forgotten writes may exist beside a node that has them. */
  boolean rolledBack() {
    return open().stream().anyMatch(each -> each.cause == Cause.ROLLBACK);
  }

  /** Whether two processes may hold the same lock now. */
  boolean apart(AppProcess one, AppProcess other) {
    return rolledBack() || (diverged() && differ(source(one), source(other)));
  }

  boolean apartFromAny(AppProcess process) {
    return cluster.running().stream().anyMatch(other -> apart(process, other));
  }

  /** Whether a later token may be lower than an earlier one. */
  boolean unrelated(Source earlier, Source later) {
    for (Excuse excuse : excuses) {
      if (later.at < excuse.start || earlier.at >= excuse.end) {
        continue;
      }
      // A holder that is still there when the groups have merged has told the others its tokens.
      boolean untold = excuse.covers(later.at) || earlier.holder.endedAt() < excuse.end;
      if (earlier.at >= excuse.forgottenFrom - LEASE_MILLIS
          || (untold
              && differ(earlier, later)
              && !Collections.disjoint(excuse.dataIds, earlier.dataIds))) {
        return true;
      }
    }
    return onlyClocksRelate(earlier, later);
  }

  /** Whether some tokens of the present may be unrelated. */
  boolean diverged() {
    return rolledBack() || separate() || racing();
  }

  /** If no node has known both groups, only correct clocks make the tokens rise. */
  boolean onlyClocksRelate(Source earlier, Source later) {
    return cluster.platform.wrongClocks()
        && differ(earlier, later)
        && used.values().stream()
            .map(Map::keySet)
            .noneMatch(ids -> ids.containsAll(earlier.dataIds) && ids.containsAll(later.dataIds));
  }

  static boolean differ(Source one, Source other) {
    return one.dataIds.size() > 1 || !one.dataIds.equals(other.dataIds);
  }
}
