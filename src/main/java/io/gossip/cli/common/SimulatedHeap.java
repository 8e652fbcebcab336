package io.gossip.cli.common;

/**
 * What a simulated group takes: as each peer knows each other one, four times for twice the size.
 */
public final class SimulatedHeap {
  /** As {@code gossip bench sim --formed} gives them with 1,000 to 4,000 peers. */
  private static final long BYTES_PER_PEER = 35_000;

  private static final long BYTES_PER_ENTRY = 90;

  private SimulatedHeap() {}

  /**
   * Refuses what would end without memory, after minutes.
   *
   * @param what names the group as the user did, such as {@code --peers 20000}
   */
  public static void check(String what, int peers) {
    check(what, peers, Runtime.getRuntime().maxMemory() >> 20);
  }

  /**
   * The same with a given heap.
   *
   * @param megabytes that Java may take for it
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
