package io.gossip.protocol.context;

/** Lifeguard's local health: how much this peer should distrust its own timeouts. */
public final class Awareness {
  private final int max;
  private int score;

  /** The score stays below {@code max}. */
  Awareness(int max) {
    this.max = max;
  }

  public void change(int delta) {
    score = Math.max(0, Math.min(max - 1, score + delta));
  }

  public int score() {
    return score;
  }

  public long scale(long millis) {
    return millis * (score + 1);
  }
}
