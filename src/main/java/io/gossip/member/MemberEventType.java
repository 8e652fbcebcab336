package io.gossip.member;

/** The type of a member event. The text forms are used in the event bus API. */
public enum MemberEventType {
  JOIN("member-join"),
  SUSPECT("member-suspect"),
  /** A suspicion was refuted, or a failed member recovered. */
  ALIVE("member-alive"),
  UPDATE("member-update"),
  LEAVE("member-leave"),
  FAILED("member-failed"),
  /** A failed or left member was removed from the member list. */
  REAP("member-reap");

  private final String text;

  MemberEventType(String text) {
    this.text = text;
  }

  public String text() {
    return text;
  }

  /**
   * Returns the type with the given text form.
   *
   * @throws IllegalArgumentException if the text is not a known type
   */
  public static MemberEventType ofText(String text) {
    for (MemberEventType type : values()) {
      if (type.text.equals(text)) {
        return type;
      }
    }
    throw new IllegalArgumentException("unknown event type: " + text);
  }
}
