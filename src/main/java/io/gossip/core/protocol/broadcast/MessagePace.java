package io.gossip.core.protocol.broadcast;

import io.gossip.core.protocol.context.SwimContext;
import org.jspecify.annotations.NullMarked;

/**
 * Admits this peer's broadcast messages within the packet budget. Only the latest updates are kept
 * for repair, so the part of a burst that exceeds the budget would be lost.
 */
@NullMarked
final class MessagePace extends Pace {
  private final SwimContext context;

  MessagePace(SwimContext context, WavePacker packer) {
    super(packer);
    this.context = context;
  }

  /** The send itself takes the packets from the budget. */
  @Override
  boolean reservePacket(long now, int reserved) {
    return reserved == 0
        ? budgetDelay(now) == 0
        : context.budget().available(now) / copies() > reserved;
  }

  @Override
  long budgetDelay(long now) {
    return context.budget().millisUntil(now, copies());
  }

  /** The most datagrams that any peer in the tree sends for one packet of updates. */
  private int copies() {
    int inTree = Tree.DIRECT * context.fanOut();
    int outside = context.members().strangers() ? context.fanOut() : 0;
    return Math.max(1, Math.min(context.others(), inTree) + outside);
  }
}
