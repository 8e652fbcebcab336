package io.gossip.core.protocol.broadcast;

import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.queue.Budget;

/**
 * Admits this peer's user events as fast as the narrow tree can carry them. It has a budget of its
 * own, so that an event never waits for messages or for the events that this peer forwards.
 */
final class EventPace extends Pace {
  private final SwimContext context;
  private final Budget budget;

  EventPace(SwimContext context, WavePacker packer) {
    super(packer);
    this.context = context;
    this.budget = new Budget(context.config().spreading().packetsPerSecond());
  }

  @Override
  boolean reservePacket(long now, int reserved) {
    if (budgetDelay(now) > 0) {
      return false;
    }
    budget.spend(now, copies());
    return true;
  }

  @Override
  long budgetDelay(long now) {
    return budget.millisUntil(now, copies());
  }

  private int copies() {
    boolean outside = context.members().strangers() || !context.config().spreading().tree();
    int others = context.others();
    return outside ? Math.min(others, context.fanOut()) : Tree.narrowFanOut(others);
  }
}
