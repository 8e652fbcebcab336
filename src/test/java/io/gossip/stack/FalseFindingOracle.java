package io.gossip.stack;

import io.gossip.monitoring.health.Finding;
import io.gossip.monitoring.health.Severity;
import io.gossip.stack.Faults.Fault;
import io.gossip.stack.Faults.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Watches that health reports nothing that the injected faults and the real calls rule out. */
final class FalseFindingOracle {
  /** The time for the first packets after a repair, and for the news that they carry. */
  private static final long CONTACT_MILLIS = 3_000;

  /** The manual allows a catch-up of 10 s. */
  private static final long CATCH_UP_MILLIS = CONTACT_MILLIS + 10_000;

  /** Without further calls, a failure is reported for a minute. It may be a timeout. */
  private static final long AFTERMATH_MILLIS = 75_000;

  /** Within this time, the others suspect an absent member. */
  private static final long NOTICED_MILLIS = 5_000;

  private static final long STARTING_MILLIS = 45_000;
  private static final long CHECK_MILLIS = 1_000;

  private final Cluster cluster;
  private final Map<AppProcess, Long> unservedAt = new HashMap<>();

  FalseFindingOracle(Cluster cluster) {
    this.cluster = cluster;
    cluster.every(CHECK_MILLIS, () -> cluster.running().forEach(this::check));
    cluster.journal.coverage.add(Rule.NO_FALSE_FINDING, process -> separated(CONTACT_MILLIS));
  }

  private void check(AppProcess observer) {
    if (!cluster.writers.writing()
        || !cluster.writers.wasServed(observer)
        || cluster.writers.waited(observer) >= CHECK_MILLIS
        || cluster.writers.stalled(observer, CHECK_MILLIS)
        || observer.paused()) {
      unservedAt.put(observer, observer.now());
    }
    if (observer.ready() && !observer.paused()) {
      observer
          .health()
          .onSuccess(health -> health.findings().forEach(each -> check(observer, each)));
    }
  }

  private void check(AppProcess observer, Finding finding) {
    List<AppProcess> named =
        cluster.processes.stream()
            .filter(
                each ->
                    finding.members().contains(each.name())
                        && each.endedAt() > each.now() - AFTERMATH_MILLIS)
            .toList();
    boolean possible =
        switch (finding.code()) {
          case "quorum" ->
              !served(observer)
                  // A short contact can complete the writes while the reads keep waiting.
                  || isolatedByOthersFaults(observer, CONTACT_MILLIS)
                  || cluster.groups.diverged()
                  || otherFaults(CONTACT_MILLIS)
                  || (otherFaults(CATCH_UP_MILLIS) && mayMissNewsOf(named, observer))
                  || restarts(CATCH_UP_MILLIS);
          case "catching-up" -> named.stream().allMatch(this::mayCatchUp);
          case "failed", "partition", "outage" ->
              separated(CONTACT_MILLIS)
                  || lackedUdpAtRepair(observer)
                  || named.stream().allMatch(each -> !steady(each));
          case "udp-blocked", "tcp-blocked", "firewall", "leader-link" ->
              separated(CONTACT_MILLIS) || restarts(CATCH_UP_MILLIS);
          case "calls" -> callsMayFail();
          case "keyed-requests" ->
              callsMayFail() || (!named.isEmpty() && named.stream().allMatch(this::sawNoRecovery));
          default -> true;
        };
    if (!possible) {
      cluster.journal.broken(Rule.NO_FALSE_FINDING, observer + " reports: " + finding.line());
    }
    if (finding.advice().isEmpty() && finding.severity() != Severity.NOTICE) {
      cluster.journal.broken(Rule.NO_FALSE_FINDING, "no advice for: " + finding.line());
    }
  }

  /** Without a link to its source, a member may learn of a change only from the next repair. */
  private boolean mayMissNewsOf(List<AppProcess> sources, AppProcess observer) {
    return sources.stream().anyMatch(source -> !cluster.network.connects(source, observer));
  }

  private boolean callsMayFail() {
    return separated(CONTACT_MILLIS)
        || otherFaults(AFTERMATH_MILLIS)
        || restarts(AFTERMATH_MILLIS)
        || failedSinceRepair();
  }

  /**
   * To a server that started during a cut, the members behind it seem to join instead of return. If
   * they take all its keys, nothing shows it that its handlers would succeed again.
   */
  private boolean sawNoRecovery(AppProcess server) {
    return cluster.carts.lastHandlerFailedWithin(server, AFTERMATH_MILLIS)
        && cluster.faults.between(server.startedAt, server.startedAt).stream()
            .anyMatch(fault -> fault.kind.separates());
  }

  private boolean served(AppProcess process) {
    return unservedAt.getOrDefault(process, process.startedAt) < process.now() - CONTACT_MILLIS;
  }

  private boolean mayCatchUp(AppProcess process) {
    return !steady(process)
        || (isolatedByOthersFaults(process, CATCH_UP_MILLIS)
            && cluster.faults.recently(CATCH_UP_MILLIS, fault -> fault.kind == Kind.CUT))
        || outnumberedByCutsAndKills(process)
        || cluster.faults.recently(
            AFTERMATH_MILLIS,
            fault ->
                clean(fault)
                    ? fault.affected.contains(process.machine)
                        && fault.end > process.now() - CATCH_UP_MILLIS
                    : fault.kind.separates());
  }

  /** Faults of several partners, such as cuts and pauses, can leave a healthy member alone. */
  private boolean isolatedByOthersFaults(AppProcess process, long millis) {
    return cluster.faults.recent(millis).stream().filter(each -> each.kind.separates()).count() > 1
        && cluster.carts.oracle.sides.cutOff(process, process.now() - millis, process.now());
  }

  /**
   * A process that was killed just before a cut, or during it, is still a member. A side without a
   * majority of the members declares no failure for some time, and cannot tell it from a running
   * one.
   */
  private boolean outnumberedByCutsAndKills(AppProcess process) {
    List<Fault> cuts =
        cluster.faults.recent(CATCH_UP_MILLIS).stream()
            .filter(each -> each.kind == Kind.CUT)
            .toList();
    Set<Machine> killed = new HashSet<>();
    Set<Machine> silent = new HashSet<>();
    for (Fault cut : cuts) {
      silent.addAll(cut.affected);
      cluster.faults.between(cut.start - NOTICED_MILLIS, cut.end).stream()
          .filter(each -> each.kind == Kind.KILL)
          .flatMap(each -> each.affected.stream())
          .filter(machine -> !machine.up())
          .forEach(killed::add);
    }
    silent.addAll(killed);
    long reached =
        cluster.running().stream().filter(each -> !silent.contains(each.machine)).count();
    return !killed.isEmpty() && !silent.contains(process.machine) && silent.size() >= reached;
  }

  private static boolean steady(AppProcess process) {
    return process.active() && process.startedAt < process.now() - STARTING_MILLIS;
  }

  /**
   * Whether the fault is an absence after which the members meet at once. After other faults they
   * retry slowly, or have not noticed any absence.
   */
  private static boolean clean(Fault fault) {
    return fault.millis() >= NOTICED_MILLIS
        && (fault.kind == Kind.PAUSE
            || (fault.kind == Kind.CUT && fault.millis() <= Faults.SHORT_CUT_MILLIS));
  }

  private boolean separated(long millis) {
    return cluster.faults.recently(millis, FalseFindingOracle::clean)
        || cluster.faults.recently(STARTING_MILLIS, each -> each.kind.separates() && !clean(each));
  }

  /**
   * The news of a return travels in datagrams, so the observer's time begins when it has them
   * again. An outage that outlasts that time excuses nothing, because the peer must then use TCP.
   */
  private boolean lackedUdpAtRepair(AppProcess observer) {
    return cluster.faults.recently(
        2 * CONTACT_MILLIS,
        fault ->
            clean(fault)
                && cluster.network.udpRestoredAt(observer.machine, fault.end)
                    >= observer.now() - CONTACT_MILLIS);
  }

  private boolean otherFaults(long millis) {
    return cluster.faults.recently(millis, fault -> !fault.kind.separates());
  }

  /** Whether a process has begun to stop, or has ended. */
  private boolean restarts(long millis) {
    return cluster.processes.stream()
        .anyMatch(each -> !each.active() && each.endedAt() > each.now() - millis);
  }

  private boolean failedSinceRepair() {
    long repair =
        cluster.faults.recent(AFTERMATH_MILLIS).stream()
            .mapToLong(each -> each.end)
            .max()
            .orElse(cluster.time.now() - AFTERMATH_MILLIS);
    return cluster.calls.ended.stream()
        .anyMatch(call -> call.failure != null && call.start >= repair);
  }
}
