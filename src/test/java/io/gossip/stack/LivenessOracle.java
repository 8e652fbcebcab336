package io.gossip.stack;

import io.gossip.bus.internal.DataProblems;
import io.gossip.member.Member;
import io.gossip.member.MemberState;
import io.gossip.member.internal.Condition;
import io.gossip.monitoring.health.Finding;
import io.gossip.monitoring.health.Health;
import io.gossip.monitoring.health.Severity;
import io.gossip.stack.Calls.Call;
import io.gossip.stack.Faults.Fault;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;

/**
 * Checks that the healthy majority works again after the accidents. Faults that are still in place
 * stay so: a defect that only the next restart or heal would end must not be hidden by one.
 */
final class LivenessOracle {
  /** The time that the cluster has after the last accident. */
  static final long RECOVERY_MILLIS = 60_000;

  /** The manual says that a failure is reported for a minute if no further call is made. */
  private static final long REPORTED_MILLIS = 65_000;

  private static final long OBSERVED_MILLIS = 10_000;

  /** The findings that say that the application cannot work. */
  private static final Set<String> OUTAGES = Set.of("quorum", "data-conflict", DataProblems.CALLS);

  private final Cluster cluster;
  private final Journal journal;
  private List<AppProcess> observed = List.of();

  LivenessOracle(Cluster cluster) {
    this.cluster = cluster;
    this.journal = cluster.journal;
    for (Rule rule :
        List.of(
            Rule.DATA_SERVED,
            Rule.KEYS_SERVED,
            Rule.VOTERS,
            Rule.SINGLETON_RUNS,
            Rule.HEALTH_CLEARS)) {
      journal.coverage.add(rule, "after the accidents", process -> !observed.contains(process));
    }
  }

  /** Call it {@link #RECOVERY_MILLIS} after the last accident. */
  void check() {
    boolean faultsLast = !cluster.faults.recent(0).isEmpty();
    List<AppProcess> majority = majority();
    long from = cluster.time.now();
    observed = majority;
    majority.forEach(process -> process.echoes.forEach(EchoService::check));
    cluster.time.run(OBSERVED_MILLIS);
    observed = List.of();
    long to = cluster.time.now();
    cluster.time.run(Carts.TIMEOUT_MILLIS + 1_000);
    for (Call call : cluster.calls.all) {
      if (call.start >= from
          && call.start < to
          && call.failure != null
          && majority.contains(call.caller)) {
        journal.broken(
            call.kind == Calls.Kind.SHARED_DATA ? Rule.DATA_SERVED : Rule.KEYS_SERVED,
            call.toString());
      }
    }
    checkSingleton(cluster.singletons, majority);
    cluster.furtherSingletons.forEach(each -> checkSingleton(each, majority));
    boolean dataServed = !journal.violations.containsKey(Rule.DATA_SERVED);
    if (dataServed && cluster.jobs != null) {
      cluster.jobs.oracles.forEach(JobOracle::requireRecentRun);
    }
    for (AppProcess process : majority) {
      checkMembers(process, majority);
      // Without shared data, these would only repeat its violation.
      if (dataServed) {
        if (!process.ready()) {
          journal.broken(Rule.DATA_SERVED, process + " is not ready");
        }
        if (cluster.setup.raft()) {
          checkVoters(process, majority);
        }
        checkHealth(process, majority, faultsLast);
      }
    }
  }

  /** The running processes that no fault isolates. */
  List<AppProcess> majority() {
    return cluster.running().stream()
        .filter(each -> !cluster.faults.recently(0, fault -> isolates(fault, each.machine)))
        .toList();
  }

  private static boolean isolates(Fault fault, Machine machine) {
    return fault.kind.separates() && fault.affected.contains(machine);
  }

  /** With consensus, the one instance may run on a member that is cut off but reaches the data. */
  private void checkSingleton(Singletons singleton, List<AppProcess> majority) {
    List<AppProcess> running =
        singleton.running().stream()
            .filter(each -> cluster.setup.clustered() || majority.contains(each))
            .toList();
    if (running.size() != 1) {
      journal.broken(Rule.SINGLETON_RUNS, "the singleton runs on " + running);
    }
  }

  private void checkMembers(AppProcess observer, List<AppProcess> majority) {
    List<String> alive =
        observer.gossip.members().stream()
            .filter(member -> member.state().present())
            .map(Member::name)
            .toList();
    if (!alive.containsAll(names(majority))) {
      journal.broken(Rule.MEMBERS_KNOWN, observer + " lists only " + alive + " of " + majority);
    }
  }

  private void checkVoters(AppProcess observer, List<AppProcess> majority) {
    List<AppProcess> eligible =
        majority.stream()
            .filter(each -> cluster.holdsData(each.machine))
            .filter(each -> !cluster.setup.durable() || each.node.disk != null)
            .toList();
    int expected =
        Math.max(
            cluster.setup.votersFor(eligible.size()),
            Math.min(cluster.copies.durableVoters(), eligible.size()));
    for (AppProcess each : eligible) {
      // The leader's option applies, and a node from another cluster may have a lower one.
      expected = Math.min(expected, each.node.options.getVoters());
    }
    JsonArray voters =
        cluster
            .await(1_000, observer.stats())
            .getJsonObject("voting", new JsonObject())
            .getJsonArray("voters", new JsonArray());
    long working = names(eligible).stream().filter(voters::contains).count();
    if (working < expected) {
      journal.broken(
          Rule.VOTERS,
          "of %s, %d should vote, but the voters are %s".formatted(eligible, expected, voters));
    }
  }

  private void checkHealth(AppProcess observer, List<AppProcess> majority, boolean faultsLast) {
    Health health = cluster.await(1_000, observer.health());
    // A member that never returns stays listed, and a seat may stay empty, until an operator acts.
    boolean incomplete =
        faultsLast
            || cluster.machines.stream().anyMatch(each -> each.directoryDropped)
            || observer.gossip.members().stream()
                .anyMatch(each -> each.state() == MemberState.DEAD);
    for (Finding finding : health.findings()) {
      boolean explained =
          finding.severity() == Severity.NOTICE
              || (finding.code().equals("keyed-releases")
                  && cluster.carts.releaseFailedWithin(REPORTED_MILLIS))
              || (finding.code().equals(DataProblems.ZONE_QUORUM) && zones(majority) < 3)
              || (incomplete
                  && !OUTAGES.contains(finding.code())
                  && (faultsLast || concernsLoss(finding, majority)));
      if (!explained) {
        journal.broken(Rule.HEALTH_CLEARS, observer + " reports: " + finding.line());
      }
    }
  }

  /** Scaling down can leave too few zones to survive the loss of one. */
  private long zones(List<AppProcess> processes) {
    return processes.stream()
        .filter(each -> cluster.holdsData(each.machine))
        .map(each -> each.machine.zone)
        .distinct()
        .count();
  }

  private static boolean concernsLoss(Finding finding, List<AppProcess> majority) {
    return finding.code().equals(DataProblems.TOLERANCE)
        || finding.code().equals(DataProblems.VOTERS)
        || finding.code().equals(DataProblems.ZONE_QUORUM)
        || (finding.code().equals(Condition.ISOLATED) && majority.size() == 1)
        || (!finding.members().isEmpty()
            && finding.members().stream().noneMatch(names(majority)::contains));
  }

  private static List<String> names(List<AppProcess> processes) {
    return processes.stream().map(AppProcess::name).toList();
  }
}
