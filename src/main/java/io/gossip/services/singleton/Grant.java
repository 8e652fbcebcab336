package io.gossip.services.singleton;

/**
 * The mandate of an election's leader.
 *
 * @param agreed whether it was granted by consensus
 * @param fence the fencing token; 0 without consensus
 */
public record Grant(boolean agreed, long fence) {
  /** The mandate of the lowest name. */
  public static final Grant LIKELY = new Grant(false, 0);
}
