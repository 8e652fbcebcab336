package io.gossip.services;

/**
 * A peer's search for its cluster. It ends when the peer has joined and has the cluster's state, or
 * when every seed has refused the connection or is the peer itself.
 *
 * @param since the start of the peer, in monotonic milliseconds
 * @param reason what the peer waits for, with the names of the seeds; empty after the search
 * @param held whether the peer knows that its cluster runs, so that no delay ends the search
 */
public record SeedSearch(long since, String reason, boolean held) {
  public static final SeedSearch NONE = new SeedSearch(0, "");

  /** How soon the services of a held search ask again. */
  private static final long HELD_MILLIS = 1_000;

  public SeedSearch(long since, String reason) {
    this(since, reason, false);
  }

  public boolean open() {
    return !reason.isEmpty();
  }

  /** How much longer a member with this delay is {@linkplain Standing#SEEKING seeking}. */
  public long remainingMillis(long now, long delayMillis) {
    if (held) {
      return Math.max(delayMillis, HELD_MILLIS);
    }
    return open() ? Math.max(0, delayMillis - Math.max(0, now - since)) : 0;
  }
}
