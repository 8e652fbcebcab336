package io.gossip.core.message.serf;

import io.gossip.core.message.Signature;

/**
 * "This member leaves", or is made to by force (type 0).
 *
 * @param time of the member clock
 * @param prune whether it shall be forgotten, not only marked as left
 * @param signature of who says so; {@link Signature#NONE} from those who do not sign
 */
public record LeaveIntent(long time, String node, boolean prune, Signature signature)
    implements SerfMessage {
  /** What nobody has signed. */
  public LeaveIntent(long time, String node, boolean prune) {
    this(time, node, prune, Signature.NONE);
  }

  @Override
  public void deliverTo(Receiver receiver) {
    receiver.onLeaveIntent(this);
  }
}
