package io.gossip.node.process;

import java.util.List;

/**
 * Decides whether the process lacks CPU time. A host that is merely busy does not count: the
 * process must want to run, and get very little.
 */
final class CpuShortage {
  /** A thread that waits this many times as long as it runs gets a tenth of a CPU. */
  private static final int WAIT_FACTOR = 9;

  /**
   * The consecutive periods that start or end a shortage. They outlast the busiest part of a start,
   * and the symptoms that would otherwise be blamed on the disk or the network.
   */
  private static final int PERIODS = 3;

  /** The nanoseconds for which a thread ran, and for which it was ready but had no CPU. */
  record Times(long running, long waiting) {
    Times minus(Times earlier) {
      return new Times(running - earlier.running, waiting - earlier.waiting);
    }
  }

  private volatile boolean present;
  private boolean wasLate;
  private long contrary;

  /**
   * Judges one period.
   *
   * @param planned its intended length in nanoseconds
   * @param elapsed its real length, which also shows delays that the scheduler does not count
   * @param loops the times of the event loops in this period
   */
  void period(long planned, long elapsed, List<Times> loops) {
    boolean late = elapsed >= 2 * planned;
    boolean pause = late && !wasLate;
    wasLate = late;
    // One late period may be a pause of the process or of its virtual machine, and proves nothing.
    if (pause) {
      return;
    }
    boolean starved = late || loops.stream().anyMatch(loop -> starved(loop, elapsed));
    // A late period counts by its length, or the worst shortage would be the last to be reported.
    contrary = starved == present ? 0 : contrary + Math.max(1, elapsed / planned);
    if (contrary >= PERIODS) {
      present = starved;
      contrary = 0;
    }
  }

  private static boolean starved(Times loop, long elapsed) {
    return 2 * loop.waiting() >= elapsed && loop.waiting() >= WAIT_FACTOR * loop.running();
  }

  /** Thread-safe. */
  boolean present() {
    return present;
  }
}
