package io.gossip.stack;

import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.monitoring.health.Severity;
import io.gossip.stack.Calls.Call;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Watches, throughout a run, that what each member tells its operator is true. */
final class HealthOracle {
  /** Calls that have failed for this long, with no success in between, must show in health. */
  static final long FAILING_MILLIS = 15_000;

  /** The same for shared data, counted from the start of the first call, even if none has ended. */
  private static final long UNSERVED_MILLIS = 10_000;

  /** A member must know within this time that a process has ended, however overloaded it is. */
  static final long DETECTION_MILLIS = 60_000;

  /** For this long after a fault, the news of a failure that it has caused may still spread. */
  private static final long AFTERMATH_MILLIS = 30_000;

  private static final long CHECK_MILLIS = 1_000;

  private record Source(AppProcess caller, Calls.Kind kind) {}

  private record Failures(Call first, Call last) {}

  private final Cluster cluster;
  private final Map<Source, Failures> failing = new LinkedHashMap<>();
  private int seenCalls;

  HealthOracle(Cluster cluster) {
    this.cluster = cluster;
    cluster.every(CHECK_MILLIS, this::check);
    Coverage coverage = cluster.journal.coverage;
    coverage.add(Rule.MEMBERS_KNOWN, this::mayNotKnow);
    coverage.add(Rule.NO_FALSE_FAILURE, HealthOracle::mayLookFailed);
    coverage.add(Rule.HEALTH_SHOWS_SERVICES, process -> excused(process, FAILING_MILLIS));
    if (cluster.setup.clustered()) {
      coverage.add(Rule.HEALTH_SHOWS_DATA, process -> excused(process, UNSERVED_MILLIS));
      coverage.add(Rule.HEALTH_SHOWS_OUTAGE, process -> excused(process, UNSERVED_MILLIS));
    }
  }

  private void check() {
    for (; seenCalls < cluster.calls.ended.size(); seenCalls++) {
      Call call = cluster.calls.ended.get(seenCalls);
      failing.compute(
          new Source(call.caller, call.kind),
          (source, old) ->
              call.failure == null ? null : new Failures(old == null ? call : old.first, call));
      if (call.kind == Calls.Kind.SINGLETON_START && call.failure == null) {
        failing.keySet().removeIf(source -> served(source, call));
      }
    }
    failing.keySet().removeIf(source -> !source.caller.active());
    failing.values().forEach(this::checkFailures);
    cluster.running().forEach(this::checkMembers);
    List<AppProcess> observed =
        cluster.running().stream().filter(each -> !excused(each, UNSERVED_MILLIS)).toList();
    List<AppProcess> unserved = observed.stream().filter(this::unserved).toList();
    for (AppProcess process : unserved) {
      String evidence =
          process + " has not been served for " + cluster.writers.waited(process) + " ms";
      expect(process, Severity.WARNING, Rule.HEALTH_SHOWS_DATA, evidence);
      if (unserved.size() == observed.size()) {
        expect(
            process, Severity.CRITICAL, Rule.HEALTH_SHOWS_OUTAGE, evidence + ", like all others");
      }
    }
  }

  /** A singleton that has started ends the failures of all candidates that can reach it. */
  private boolean served(Source source, Call start) {
    return source.kind == start.kind && cluster.network.connects(source.caller, start.caller);
  }

  /** Until its first leader, a node reports only calls that have timed out, at its next check. */
  private boolean unserved(AppProcess process) {
    Writers writers = cluster.writers;
    return writers.waited(process) >= UNSERVED_MILLIS + (writers.wasServed(process) ? 0 : 1_000);
  }

  /** A process observes no calls while it is paused, and makes none while it closes. */
  private static boolean excused(AppProcess process, long millis) {
    return !process.active() || process.pausedWithin(millis);
  }

  private void checkFailures(Failures failures) {
    AppProcess caller = failures.last.caller;
    if (failures.last.end - failures.first.end < FAILING_MILLIS
        || caller.now() - failures.last.end > CHECK_MILLIS
        || excused(caller, FAILING_MILLIS)) {
      return;
    }
    Rule rule =
        failures.last.kind == Calls.Kind.SHARED_DATA
            ? Rule.HEALTH_SHOWS_DATA
            : Rule.HEALTH_SHOWS_SERVICES;
    expect(caller, Severity.WARNING, rule, failures.last.toString());
  }

  private void expect(AppProcess process, Severity least, Rule rule, String evidence) {
    process
        .health()
        .onSuccess(
            health -> {
              if (health.status().compareTo(least) < 0) {
                cluster.journal.broken(
                    rule, "health says \"" + health.headline() + "\", but " + evidence);
              }
            });
  }

  static void checkFailure(AppProcess observer, MemberEvent event) {
    Cluster cluster = observer.cluster;
    // A process that restarts behind a cut gives up on its stored members, but disturbs none.
    if (event.type() != MemberEventType.FAILED
        || (cluster.reach.seeking(observer) && mayLookFailed(observer))) {
      return;
    }
    String name = event.member().name();
    List<AppProcess> runs =
        cluster.processes.stream()
            .filter(each -> each.name().equals(name))
            .filter(each -> each.endedAt() > observer.now() - AFTERMATH_MILLIS)
            .toList();
    if (!runs.isEmpty() && runs.stream().allMatch(each -> each.up() && !mayLookFailed(each))) {
      cluster.journal.broken(
          Rule.NO_FALSE_FAILURE, observer + " declares " + name + " failed: " + event.reason());
    }
  }

  private static boolean mayLookFailed(AppProcess process) {
    return process.cluster.reach.disturbed(process, AFTERMATH_MILLIS);
  }

  /** An observer that has just started, resumed or returned has not had the time to find out. */
  private boolean mayNotKnow(AppProcess observer) {
    return observer.startedAt > observer.now() - DETECTION_MILLIS
        || !observer.active()
        || cluster.faults.recently(
            DETECTION_MILLIS,
            fault ->
                fault.kind.separates()
                    && (fault.kind == Faults.Kind.PAUSE
                        ? fault.millis() > 2_000 && fault.affected.contains(observer.machine)
                        : fault.end < observer.now()));
  }

  private void checkMembers(AppProcess observer) {
    if (mayNotKnow(observer)) {
      return;
    }
    long since = observer.now() - DETECTION_MILLIS;
    for (Member member : observer.gossip.members()) {
      if (member.state().present()
          && !cluster.agents.contains(member.name())
          && cluster.processes.stream()
              .noneMatch(each -> each.name().equals(member.name()) && each.endedAt() > since)) {
        cluster.journal.broken(
            Rule.MEMBERS_KNOWN, observer + " lists " + member.name() + " as " + member.state());
      }
    }
  }
}
