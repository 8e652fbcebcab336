package io.gossip.core.protocol.queue;

/** Packets that may leave between the ticks: so many per second, a fifth of that at once. */
public final class Budget {
  private static final int BURSTS_PER_SECOND = 5;

  /** The share of a burst that user events leave for membership updates. */
  private static final double RESERVE = 0.2;

  private final int perSecond;
  private double left;
  private long filledAt = Long.MIN_VALUE;

  public Budget(int perSecond) {
    this.perSecond = perSecond;
    this.left = burst();
  }

  /** Takes one packet; false if there is none left. */
  public boolean take(long now) {
    fill(now);
    if (left < 1) {
      return false;
    }
    left--;
    return true;
  }

  /** Takes packets that are sent in any case, or all that are left. */
  public void spend(long now, int packets) {
    fill(now);
    left = Math.max(0, left - packets);
  }

  /** The number of packets that may be sent now without touching the reserve. */
  public int spare(long now) {
    fill(now);
    return (int) Math.max(0, left - reserve());
  }

  /** Takes one packet; false if only the reserve is left. */
  public boolean takeSpare(long now) {
    return spare(now) > 0 && take(now);
  }

  /** Takes packets that are sent in any case, but leaves the reserve. */
  public void spendSpare(long now, int packets) {
    fill(now);
    left = Math.max(Math.min(left, reserve()), left - packets);
  }

  /** The number of packets that may be sent now. */
  public int available(long now) {
    fill(now);
    return (int) left;
  }

  /** Milliseconds until so many packets may leave, or as many as ever may leave at once. */
  public long millisUntil(long now, int packets) {
    fill(now);
    double missing = Math.min(packets, burst()) - left;
    return missing <= 0 ? 0 : (long) Math.ceil(missing * 1_000 / perSecond);
  }

  private double reserve() {
    return Math.floor(RESERVE * burst());
  }

  private double burst() {
    return Math.max(1.0, perSecond / (double) BURSTS_PER_SECOND);
  }

  private void fill(long now) {
    if (filledAt != Long.MIN_VALUE) {
      left = Math.min(burst(), left + (now - filledAt) * perSecond / 1_000.0);
    }
    filledAt = now;
  }
}
