package io.gossip.services.keyed;

import java.nio.charset.StandardCharsets;

/**
 * The hash functions behind key ownership. They are specified in the manual and must never change:
 * members of different versions have to compute the same owners.
 */
public final class RendezvousHash {
  private static final long FNV_OFFSET_BASIS = 0xcbf29ce484222325L;
  private static final long FNV_PRIME = 0x100000001b3L;

  private RendezvousHash() {}

  /** Hashes a key or a member name: 64-bit FNV-1a of the UTF-8 bytes, then {@link #mix}. */
  public static long of(String text) {
    long hash = FNV_OFFSET_BASIS;
    for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
      hash = (hash ^ (each & 0xff)) * FNV_PRIME;
    }
    return mix(hash);
  }

  /** Returns a member's pseudorandom draw for a key, from 0 to 2^52 - 1. */
  public static long draw(long keyHash, long nameHash) {
    return mix(keyHash + nameHash) >>> 12;
  }

  /**
   * Scales a draw so that a member has the highest score with a probability proportional to its
   * weight (Schindelhauer and Schomaker, "Weighted distributed hash tables"). StrictMath returns
   * the same bits on every platform.
   */
  public static double score(long draw, double weight) {
    return -weight / StrictMath.log((draw + 0.5) * 0x1p-52);
  }

  /** The 64-bit finalizer of MurmurHash3. */
  private static long mix(long value) {
    long bits = (value ^ value >>> 33) * 0xff51afd7ed558ccdL;
    bits = (bits ^ bits >>> 33) * 0xc4ceb9fe1a85ec53L;
    return bits ^ bits >>> 33;
  }
}
