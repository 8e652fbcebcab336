package io.gossip.member.internal;

/**
 * Thrown when a request refers to an unknown member, or to information about a member that this
 * peer does not have.
 */
public final class UnknownMember extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception whose message starts with the member's name.
   *
   * @param name the requested name
   * @param missing the rest of the message, such as "is not a member"
   */
  public UnknownMember(String name, String missing) {
    super(name + " " + missing);
  }
}
