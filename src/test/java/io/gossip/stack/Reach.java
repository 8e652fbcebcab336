package io.gossip.stack;

import io.gossip.sim.Conditions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Records which processes the injected faults have separated, and when. It reads the simulated
 * network, so overlapping faults need no rules of their own.
 */
final class Reach {
  private static final long CHECK_MILLIS = 100;

  /** A process that has reached the others for this long has joined them. */
  private static final long JOIN_MILLIS = 2_000;

  /** The longest time between two attempts to find a seed. */
  static final long RETRY_MILLIS = 1_500;

  /** A minority's wait continues across a shorter gap between two cuts. */
  private static final long RETURN_MILLIS = 10_000;

  private static final class History {
    final NavigableSet<Long> disturbed = new TreeSet<>();
    final NavigableSet<Long> unprotected = new TreeSet<>();
    long disturbedSince;

    /** Until then, it may not know the other members. */
    long joinedAt;

    /** Its last attempt to join has found no seed, and the next one may be this late. */
    long retriesAt;

    /** Whether its seeds have been paused ever since its start, and it knows no other member. */
    boolean unanswered;

    boolean seeking = true;
    long hiddenAt;

    History(AppProcess process) {
      joinedAt = process.startedAt + JOIN_MILLIS;
      // Only a restart under the same name, with a peer store, can remember members.
      unanswered =
          !process.cluster.setup.production()
              || process.cluster.processes.stream()
                  .noneMatch(each -> !each.equals(process) && each.name().equals(process.name()));
    }
  }

  private final Cluster cluster;
  private final Map<AppProcess, History> histories = new HashMap<>();

  /** Light loss is not recorded as a fault, and excuses nothing. */
  private boolean separated;

  /** The last time at which the faults left no process with protected keys. */
  private long noneProtectedAt = Long.MIN_VALUE;

  Reach(Cluster cluster) {
    this.cluster = cluster;
    cluster.every(CHECK_MILLIS, this::check);
  }

  /** Whether it was paused, or could not reach some member, during the last milliseconds. */
  boolean disturbed(AppProcess process, long millis) {
    return of(process).disturbed.ceiling(process.now() - millis) != null;
  }

  /** Whether the manual has allowed another server to take its keys at some moment of a period. */
  boolean unprotected(AppProcess process, long from, long to) {
    return !of(process).unprotected.subSet(from, true, to, true).isEmpty();
  }

  private History of(AppProcess process) {
    return histories.computeIfAbsent(process, this::newHistory);
  }

  /** A process that starts before the sides of a partition have met joins only one of them. */
  private History newHistory(AppProcess process) {
    History history = new History(process);
    if (noneProtectedAt >= process.startedAt - Sides.REUNION_MILLIS) {
      history.unprotected.add(noneProtectedAt);
    }
    return history;
  }

  /** Also call it when a process starts, which may act before the next check. */
  void check() {
    long now = cluster.time.now();
    separated = cluster.faults.recently(0, fault -> fault.kind.separates());
    List<AppProcess> running = cluster.running();
    running.forEach(process -> checkSeeking(process, running));
    List<AppProcess> acting = running.stream().filter(each -> !seeking(each)).toList();
    for (AppProcess process : running) {
      if (acting.stream().anyMatch(other -> !inTouch(process, other))) {
        History history = of(process);
        history.disturbedSince = disturbed(process, RETURN_MILLIS) ? history.disturbedSince : now;
        history.disturbed.add(now);
      }
      boolean noSeed = cluster.seedIsDown() || process.machine.resolver.failing(now);
      boolean gaveUp = gaveUpOnPausedSeeds(process, running);
      if (joining(process) && (noSeed || gaveUp || seedsAreSilent(process, running))) {
        of(process).retriesAt = now + RETRY_MILLIS;
      }
      if (joining(process)
          && (noSeed
              || running.stream().anyMatch(other -> other.paused() || !linked(process, other)))) {
        of(process).joinedAt = Math.max(now, of(process).retriesAt) + JOIN_MILLIS;
      }
    }
    for (AppProcess process : running) {
      if (disturbed(process, 0) && !isProtected(process, acting)) {
        of(process).unprotected.add(now);
      }
    }
    if (separated
        && !acting.isEmpty()
        && acting.stream().allMatch(each -> unprotected(each, now, now))) {
      noneProtectedAt = now;
    }
  }

  private boolean seedsAreSilent(AppProcess process, List<AppProcess> running) {
    List<AppProcess> seeds = seeds(process, running);
    return !seeds.isEmpty() && seeds.stream().noneMatch(each -> linked(process, each));
  }

  /**
   * The limit in "A member starts": a member works apart from its cluster if all its seeds "stay
   * unreachable for longer than takeoverDelayMillis". A shorter pause of its seeds excuses nothing.
   */
  private boolean gaveUpOnPausedSeeds(AppProcess process, List<AppProcess> running) {
    History history = of(process);
    List<AppProcess> seeds = seeds(process, running);
    history.unanswered &= !seeds.isEmpty() && seeds.stream().allMatch(AppProcess::paused);
    return history.unanswered
        && process.now() + CHECK_MILLIS - process.startedAt >= Faults.SHORT_CUT_MILLIS;
  }

  private List<AppProcess> seeds(AppProcess process, List<AppProcess> running) {
    return running.stream()
        .filter(each -> !each.equals(process))
        .filter(each -> !cluster.setup.oneSeed() || cluster.isOnlySeed(each.machine))
        .toList();
  }

  /** Whether nothing could have told a process that it has, or has no, cluster. */
  private boolean hidden(AppProcess process, List<AppProcess> running) {
    if (process.machine.foreign || cluster.isOnlySeed(process.machine)) {
      return false;
    }
    List<AppProcess> others = running.stream().filter(each -> !each.equals(process)).toList();
    if (process.machine.resolver.failing(process.now())) {
      // With a peer store or a known address, it can meet others without DNS.
      return others.stream().allMatch(other -> !other.paused() && linked(process, other));
    }
    List<AppProcess> reached = others.stream().filter(other -> !cut(process, other)).toList();
    int silentSeeds =
        Math.min(others.size() - reached.size(), cluster.setup.oneSeed() ? 1 : others.size());
    return silentSeeds > reached.size()
        && !cluster.seedIsDown()
        && reached.stream().allMatch(this::seeking);
  }

  private boolean cut(AppProcess one, AppProcess other) {
    return cluster.hosts.bothWays(one.address(), other.address(), Conditions.CUT);
  }

  /** Whether it has had to wait for its seeds ever since its start, so that it excuses nothing. */
  boolean seeking(AppProcess process) {
    return of(process).seeking;
  }

  private void checkSeeking(AppProcess process, List<AppProcess> running) {
    History history = of(process);
    if (!history.seeking) {
      return;
    }
    long now = process.now();
    if (hidden(process, running)) {
      history.hiddenAt = now;
    } else if (now > history.hiddenAt + RETRY_MILLIS
        || cluster.seedIsDown()
        || (running.size() == 1 && now > process.startedAt) // Its seeds name only itself.
        || running.stream().anyMatch(other -> other.paused() || !linked(process, other))) {
      history.seeking = false;
    }
    if (history.seeking && now + CHECK_MILLIS - process.startedAt >= Faults.SHORT_CUT_MILLIS) {
      history.seeking = false;
      // Even if the fault has just ended, its next attempt to join may come too late.
      if (cluster.setup.raft()) {
        cluster.groups.checkNewcomers();
      }
    } else if (history.seeking
        && history.hiddenAt == now
        && !process.machine.resolver.failing(now)) {
      checkIdle(process);
    } else if (!history.seeking && now > process.startedAt && cluster.setup.raft()) {
      cluster.groups.mayCreate();
    }
  }

  private void checkIdle(AppProcess process) {
    boolean plainSingleton =
        !cluster.setup.clustered() && cluster.singletons.running().contains(process);
    if (plainSingleton || (process.machine.server && process.ready())) {
      cluster.journal.broken(Rule.MINORITY_WAITS, process + " works although its seeds are silent");
    }
  }

  private boolean joining(AppProcess process) {
    return process.now() < of(process).joinedAt;
  }

  private boolean inTouch(AppProcess one, AppProcess other) {
    return !one.paused()
        && !other.paused()
        && (one.equals(other) || (linked(one, other) && !alone(one) && !alone(other)));
  }

  private boolean alone(AppProcess process) {
    return joining(process)
        && !seeking(process)
        && (cluster.lacksSeed(process.machine) || process.now() < of(process).retriesAt);
  }

  private boolean linked(AppProcess one, AppProcess other) {
    return !separated || cluster.hosts.bothWays(one.address(), other.address(), Conditions.LAN);
  }

  /** The majority keeps its keys while the others are paused, or wait behind a short, clean cut. */
  private boolean isProtected(AppProcess process, List<AppProcess> running) {
    List<AppProcess> lost = running.stream().filter(other -> !inTouch(process, other)).toList();
    if (process.paused() || joining(process) || !lost.stream().allMatch(silentFor(process))) {
      return false;
    }
    // Clients take no keys, but may be the voters that an exclusive service needs.
    boolean clientsCount = cluster.setup.exclusive() && cluster.setup.raft();
    if (lost.stream().allMatch(each -> each.paused() || !(each.machine.server || clientsCount))) {
      return true;
    }
    // The other side cannot count a member that has started since the cut.
    List<AppProcess> known = running.stream().filter(each -> !joining(each)).toList();
    return 2 * lost.size() < known.size()
        && 2 * servers(lost) < servers(known)
        && lost.stream().allMatch(this::waits);
  }

  private Predicate<AppProcess> silentFor(AppProcess process) {
    return other -> other.paused() || cut(process, other);
  }

  /**
   * Whether a process must wait as a minority. One that is stopping saves its instances, and one
   * that has never joined knows of no missing member.
   */
  private boolean waits(AppProcess process) {
    return process.active()
        && !joining(process)
        && process.now() - of(process).disturbedSince <= Faults.SHORT_CUT_MILLIS;
  }

  private static long servers(List<AppProcess> processes) {
    return processes.stream().filter(each -> each.machine.server).count();
  }
}
