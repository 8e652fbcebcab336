package io.gossip.core.message;

/**
 * "This member is gone" (type 5, UDP). A member that leaves says so of itself.
 *
 * @param incarnation that is gone
 * @param node the member
 * @param from who says so; equal to {@code node} for a leave
 * @param announcement with the signature of a member that signs its leave, or the confirmation of a
 *     crash
 */
public record Dead(long incarnation, String node, String from, Announcement announcement)
    implements GossipMessage {
  /** What nobody has signed. */
  public Dead(long incarnation, String node, String from) {
    this(incarnation, node, from, Announcement.NONE);
  }

  @Override
  public void deliverTo(Receiver receiver) {
    receiver.onDead(this);
  }
}
