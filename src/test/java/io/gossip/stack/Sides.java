package io.gossip.stack;

import io.gossip.sim.Conditions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/** Records, from the simulated network alone, which processes were themselves cut off. */
final class Sides {
  private static final long CHECK_MILLIS = 100;

  /** Two processes may need this long to find each other after a repair. */
  static final long REUNION_MILLIS = 10_000;

  private record Separation(long start, long end) {}

  private final Cluster cluster;
  private final Map<AppProcess, NavigableSet<Long>> cutOffAt = new HashMap<>();

  /** The latest separation of each pair. */
  private final Map<List<AppProcess>, Separation> separations = new HashMap<>();

  Sides(Cluster cluster) {
    this.cluster = cluster;
    cluster.every(CHECK_MILLIS, this::check);
  }

  /**
   * Whether it was paused, or reached no majority of the members or of the servers, at some moment
   * of a period.
   */
  boolean cutOff(AppProcess process, long from, long to) {
    return !moments(process).subSet(from, true, to, true).isEmpty();
  }

  /** Whether two processes have had no opportunity to talk since a time. */
  boolean apartSince(AppProcess one, AppProcess other, long time) {
    Separation last = separations.get(List.of(one, other));
    return last != null && last.start <= time && last.end >= cluster.time.now();
  }

  private NavigableSet<Long> moments(AppProcess process) {
    return cutOffAt.computeIfAbsent(process, first -> new TreeSet<>());
  }

  private void check() {
    if (!cluster.faults.recently(0, fault -> fault.kind.separates())) {
      return; // Light loss is not recorded as a fault, and excuses nothing.
    }
    long now = cluster.time.now();
    List<AppProcess> running = cluster.running();
    for (AppProcess process : running) {
      List<AppProcess> lost = running.stream().filter(other -> apart(process, other)).toList();
      if (process.paused()
          || 2 * lost.size() >= running.size()
          || 2 * servers(lost) >= servers(running)) {
        moments(process).add(now);
      }
      for (AppProcess other : lost) {
        separations.merge(
            List.of(process, other),
            new Separation(now, now + REUNION_MILLIS),
            (last, next) -> last.end < now ? next : new Separation(last.start, next.end));
      }
    }
  }

  private boolean apart(AppProcess one, AppProcess other) {
    return !one.equals(other)
        && (one.paused()
            || other.paused()
            || !cluster.hosts.bothWays(one.address(), other.address(), Conditions.LAN));
  }

  private static long servers(List<AppProcess> processes) {
    return processes.stream().filter(each -> each.machine.server).count();
  }
}
