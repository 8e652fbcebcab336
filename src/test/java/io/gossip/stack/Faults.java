package io.gossip.stack;

import io.gossip.sim.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The record of what was injected. Only this may excuse a failure, never the product's report. */
final class Faults {
  /** For this long, a minority that is cut off must leave the majority's work alone. */
  static final long SHORT_CUT_MILLIS = 30_000;

  enum Kind {
    KILL,
    /** An orderly stop that leaves too few servers to carry on without an interruption. */
    DOWNTIME,
    /** The affected machines, a minority, reach each other but no other machine. */
    CUT,
    /**
     * Any other fault of the network: an even split, single links, one direction, TCP only, or
     * loss.
     */
    LINKS,
    PAUSE,
    /** All servers reach each other, but none of the members that only send. */
    SILENT_CLIENTS,
    /** A process has started without a way to find the others. */
    ALONE,
    /** Lookups fail on a machine, for less time than its new process waits for its seeds. */
    LATE_DNS,
    DISK,
    FULL_MAPS,
    STORE_DOWN,
    /** The application asks more of its store than the store can do in time. */
    OVERLOAD,
    DATABASE_DOWN;

    /** Whether processes that run may lose sight of each other. */
    boolean separates() {
      return this == CUT
          || this == LINKS
          || this == PAUSE
          || this == SILENT_CLIENTS
          || this == ALONE;
    }
  }

  /** One fault, which is in place until it is ended. */
  final class Fault {
    final Kind kind;
    final List<Machine> affected;
    final long start = time.now();
    long end = Long.MAX_VALUE;

    /** Whether it breaks only the link between two machines, which both reach all others. */
    boolean singleLink;

    private Fault(Kind kind, List<Machine> affected) {
      this.kind = kind;
      this.affected = List.copyOf(affected);
    }

    void endIn(long millis) {
      end = Math.min(end, time.now() + millis);
    }

    long millis() {
      return Math.min(end, time.now()) - start;
    }
  }

  private final VirtualTime time;
  private final List<Fault> all = new ArrayList<>();

  Faults(VirtualTime time) {
    this.time = time;
  }

  Fault begin(Kind kind, List<Machine> affected) {
    Fault fault = new Fault(kind, affected);
    all.add(fault);
    return fault;
  }

  /** The faults that were in place at some moment from one time to another. */
  List<Fault> between(long from, long to) {
    return all.stream().filter(fault -> fault.start <= to && fault.end >= from).toList();
  }

  /** The faults that are in place, or were during the last milliseconds. */
  List<Fault> recent(long millis) {
    return between(time.now() - millis, time.now());
  }

  boolean recently(long millis, Predicate<Fault> which) {
    return recent(millis).stream().anyMatch(which);
  }

  /**
   * Returns the cut that separates a process from one in the majority, if it is still short and no
   * other fault is near it.
   */
  Optional<Fault> cutBetween(AppProcess process, AppProcess inMajority) {
    List<Fault> near =
        recent(SHORT_CUT_MILLIS + 15_000).stream()
            .filter(
                each ->
                    each.kind.separates() || each.kind == Kind.KILL || each.kind == Kind.DOWNTIME)
            .toList();
    return near.stream()
        .filter(cut -> near.size() == 1 && cut.kind == Kind.CUT)
        .filter(cut -> cut.end >= time.now() && cut.millis() <= SHORT_CUT_MILLIS)
        .filter(cut -> cut.affected.contains(process.machine))
        .filter(cut -> !cut.affected.contains(inMajority.machine))
        .findAny();
  }

  /** Whether a process was cut off from its start to its end. */
  boolean cutOffForLife(AppProcess process) {
    long until = process.startedAt;
    for (Fault fault : all) {
      if (fault.kind.separates()
          && fault.affected.contains(process.machine)
          && fault.start <= until) {
        until = Math.max(until, fault.end);
      }
    }
    return !process.up() && until >= process.endedAt();
  }

  /** For how long a machine has been paused since a time. */
  long pausedMillis(Machine machine, long since) {
    return between(since, time.now()).stream()
        .filter(fault -> fault.kind == Kind.PAUSE && fault.affected.contains(machine))
        .mapToLong(Fault::millis)
        .sum();
  }
}
