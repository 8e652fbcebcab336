package io.gossip.cli.common;

/**
 * Estimates the heap of a simulation. It grows quadratically, because each peer lists all others.
 */
public final class SimulatedHeap {
  /** Measured with {@code bench.sh bench sim --formed} for 1,000 to 4,000 peers. */
  private static final long BYTES_PER_PEER = 35_000;

  private static final long BYTES_PER_ENTRY = 90;

  private SimulatedHeap() {}

  /**
   * Rejects a simulation that would run out of memory only after minutes.
   *
   * @param what the user's own argument, such as {@code --peers 20000}
   */
  public static void check(String what, int peers) {
    check(what, peers, Runtime.getRuntime().maxMemory() >> 20);
  }

  /**
   * Rejects a simulation that does not fit into the given heap.
   *
   * @param megabytes the maximum heap size
   */
  static void check(String what, int peers, long megabytes) {
    long needed = (peers * (BYTES_PER_PEER + BYTES_PER_ENTRY * peers)) >> 20;
    if (needed > megabytes) {
      throw new WrongUsage(
          String.format(
              "%s requires about %d MB of heap, but the limit is %d MB; run java with -Xmx%dm",
              what, needed, megabytes, 2 * needed));
    }
  }
}
