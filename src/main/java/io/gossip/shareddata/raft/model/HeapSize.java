package io.gossip.shareddata.raft.model;

import io.gossip.member.Bytes;

/**
 * The heap that names, keys and values take with compressed references and the G1 collector. It
 * does not ask the JVM: the leader decides for all replicas, whose heaps may differ.
 */
public final class HeapSize {
  /** A {@code String} or {@code Bytes} without its array. */
  private static final int WRAPPER = 24;

  private static final int ARRAY_HEADER = 16;
  private static final int ALIGNMENT = 8;
  private static final long SMALLEST_REGION = 1 << 20;

  /** A smaller array loses less than a byte, which spares most calls the divisions. */
  private static final int SMALL_BYTES = 1 << 10;

  private HeapSize() {}

  /** Includes the surplus that {@link Bytes#compact} tolerates. */
  public static long of(Bytes bytes) {
    return bytes.isEmpty() ? 0 : WRAPPER + array(bytes.length() + bytes.length() / 32L);
  }

  public static long of(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) > 0xff) {
        return WRAPPER + array(2L * text.length());
      }
    }
    return WRAPPER + array(text.length());
  }

  /**
   * G1 divides the heap into regions whose size is a power of two. An array that fits into a region
   * never spans two, and a larger one shares none, so what is left over is lost. This is an array's
   * share of the smallest region that holds it, which no other region size exceeds.
   */
  private static long array(long length) {
    long size = (ARRAY_HEADER + length + ALIGNMENT - 1) & -ALIGNMENT;
    if (size < SMALL_BYTES) {
      return size;
    }
    long region = Math.max(SMALLEST_REGION, Long.highestOneBit(size - 1) << 1);
    return region / (region / size);
  }
}
