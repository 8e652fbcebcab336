package io.gossip.member;

/**
 * The state of a member in a peer's view. The text forms are used in JSON, on the event bus and on
 * the command line.
 */
public enum MemberState {
  /** The member responds to probes, directly or through other members. */
  ALIVE("alive"),
  /** The member failed a probe and has a limited time to refute the suspicion. */
  SUSPECT("suspect"),
  /** The member has announced a leave that is not yet complete. */
  LEAVING("leaving"),
  /** The member has left gracefully. */
  LEFT("left"),
  /** The member has been declared failed. */
  DEAD("failed");

  private final String text;

  MemberState(String text) {
    this.text = text;
  }

  /** Returns the text form. The text form of {@link #DEAD} is {@code failed}. */
  public String text() {
    return text;
  }

  /** Returns whether a member in this state counts as a live member. */
  public boolean present() {
    return this == ALIVE || this == SUSPECT || this == LEAVING;
  }

  /**
   * Returns the state with the given text form.
   *
   * @throws IllegalArgumentException if the text is not a known state
   */
  public static MemberState ofText(String text) {
    for (MemberState state : values()) {
      if (state.text.equals(text)) {
        return state;
      }
    }
    throw new IllegalArgumentException(
        "state must be one of alive, suspect, leaving, left, failed, was " + text);
  }
}
