package io.gossip.stack;

import io.gossip.bus.internal.DataProblems;
import io.gossip.monitoring.health.Finding;
import io.gossip.monitoring.health.Severity;
import io.gossip.stack.Faults.Fault;
import io.gossip.stack.Faults.Kind;
import java.util.List;

/** Watches that a Raft group works during the faults that it tolerates, and soon after others. */
final class AvailabilityOracle {
  /** Enough for a failover, and less than the timeout of a call. */
  private static final long FAILOVER_MILLIS = 8_500;

  private static final long RECOVERY_MILLIS = 30_000;
  private static final long PROMPT_MILLIS = 2_000;
  private static final long CHECK_MILLIS = 500;

  private final Cluster cluster;

  /** The last time at which the cluster was settled and served all its processes. */
  private long intactAt;

  /** The processes at that time; none if they were too few to tolerate a fault. */
  private List<AppProcess> intact = List.of();

  AvailabilityOracle(Cluster cluster) {
    this.cluster = cluster;
    if (cluster.setup.raft()) {
      cluster.every(CHECK_MILLIS, this::check);
      cluster.journal.coverage.add(Rule.FAULT_TOLERATED, this::excused);
      cluster.journal.coverage.add(
          Rule.HANDOVER_ENDS,
          process -> hindered(cluster, process.node.options.getHandoverMillis()));
    }
  }

  private void check() {
    List<AppProcess> running = cluster.running();
    if (cluster.copies.settled()
        && cluster.whole()
        // The backlog of a link outlasts the loss that has caused it, and is a second fault.
        && !cluster.network.holdsBack(PROMPT_MILLIS)
        && running.stream().allMatch(each -> cluster.writers.waited(each) < PROMPT_MILLIS)
        && faultsSince(cluster.time.now() - Copies.SETTLE_MILLIS).isEmpty()) {
      intactAt = cluster.time.now();
      long eligible = running.stream().filter(this::mayVote).count();
      intact = eligible >= Math.max(3, cluster.copies.durableVoters()) ? running : List.of();
    }
    for (AppProcess process : running) {
      if (!excused(process) && cluster.writers.waited(process) >= FAILOVER_MILLIS) {
        cluster.journal.broken(Rule.FAULT_TOLERATED, process + " is not served");
      }
    }
  }

  private boolean mayVote(AppProcess process) {
    return cluster.setup.durable()
        ? process.machine.usesDisk()
        : cluster.holdsData(process.machine);
  }

  private boolean excused(AppProcess process) {
    List<Fault> faults = faultsSince(intactAt);
    long stopped = intact.stream().filter(each -> !each.active()).count();
    return !intact.contains(process)
        || !process.active()
        || cluster.groups.diverged()
        || stopped + faults.size() > 1
        || !faults.stream().allMatch(fault -> spares(fault, process));
  }

  /** Kills and orderly stops are counted by their processes instead. */
  private List<Fault> faultsSince(long since) {
    return cluster.faults.between(since, cluster.time.now()).stream()
        .filter(each -> hindersRaft(each) || each.kind == Kind.FULL_MAPS)
        .toList();
  }

  private static boolean hindersRaft(Fault fault) {
    return fault.kind.separates() || fault.kind == Kind.DISK;
  }

  private static boolean spares(Fault fault, AppProcess process) {
    return switch (fault.kind) {
      case DISK -> fault.affected.size() == 1;
      case CUT, PAUSE -> fault.affected.size() == 1 && !fault.affected.contains(process.machine);
      default -> fault.singleLink;
    };
  }

  /**
   * Call it when the node of a process has handed over.
   *
   * @param spentMillis the part of {@code handoverMillis} that the application's stop has used
   */
  static void checkHandover(AppProcess process, long start, long spentMillis) {
    Cluster cluster = process.cluster;
    long limit = Math.max(PROMPT_MILLIS, process.node.options.getHandoverMillis() - spentMillis);
    if (process.now() - start >= limit && !hindered(cluster, process.now() - start)) {
      cluster.journal.broken(Rule.HANDOVER_ENDS, process + " has given up its handover");
    }
  }

  private static boolean hindered(Cluster cluster, long millis) {
    return cluster.faults.recently(millis, AvailabilityOracle::hindersRaft);
  }

  /** Call it when faults that have destroyed no copy are repaired. */
  static void awaitRecovery(Cluster cluster) {
    cluster.time.run(RECOVERY_MILLIS);
    for (AppProcess process : cluster.running()) {
      if (cluster.writers.waited(process) >= PROMPT_MILLIS) {
        cluster.journal.broken(Rule.DATA_SERVED, process + " is not served after the repair");
      }
      for (Finding finding : cluster.await(1_000, process.health()).findings()) {
        if (finding.severity() != Severity.NOTICE
            && (finding.code().equals("quorum") || DataProblems.CODES.contains(finding.code()))) {
          cluster.journal.broken(Rule.HEALTH_CLEARS, process + " still reports: " + finding.line());
        }
      }
    }
  }
}
