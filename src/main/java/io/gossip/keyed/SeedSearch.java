package io.gossip.keyed;

/**
 * A peer's search for its cluster. It ends when the peer has joined and has the cluster's state, or
 * when every seed has refused the connection or is the peer itself.
 *
 * @param since the start of the peer, in monotonic milliseconds
 * @param reason what the peer waits for, with the names of the seeds; empty after the search
 */
public record SeedSearch(long since, String reason) {
  public static final SeedSearch NONE = new SeedSearch(0, "");

  public boolean open() {
    return !reason.isEmpty();
  }

  /** How much longer a member with this delay is {@linkplain Standing#SEEKING seeking}. */
  public long remainingMillis(long now, long delayMillis) {
    return open() ? Math.max(0, delayMillis - Math.max(0, now - since)) : 0;
  }
}
