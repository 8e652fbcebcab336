package io.gossip.protocol.broadcast;

import io.gossip.message.Encoded;
import io.gossip.protocol.context.SwimContext;
import io.gossip.protocol.queue.Budget;

/**
 * Admits this peer's user events as fast as the narrow tree can carry them. It has a budget of its
 * own, so that an event never waits for messages or for the events that this peer forwards.
 */
final class EventPace {
  /** Leaves room for membership updates among those that wait for the next send. */
  private static final int MAX_PORTION = 512;

  private final SwimContext context;
  private final WavePacker packer;
  private final Budget budget;

  /** The events admitted since the last send, and those of them in the last packet. */
  private int admitted;

  private int partsInPacket;
  private int bytesInPacket;

  EventPace(SwimContext context, WavePacker packer) {
    this.context = context;
    this.packer = packer;
    this.budget = new Budget(context.config().spreading().packetsPerSecond());
  }

  /** Reserves room for an event in the next send, and returns false if there is none. */
  boolean admit(long now, Encoded event) {
    if (admitted >= MAX_PORTION) {
      return false;
    }
    if (admitted == 0 || !packer.fits(event, partsInPacket, bytesInPacket)) {
      if (delay(now) > 0) {
        return false;
      }
      budget.spend(now, copies());
      partsInPacket = 0;
      bytesInPacket = 0;
    }
    admitted++;
    partsInPacket++;
    bytesInPacket += event.size();
    return true;
  }

  /** The time until the budget can carry another packet, in milliseconds. */
  long delay(long now) {
    return budget.millisUntil(now, copies());
  }

  /** The admitted events have been sent. */
  void sent() {
    admitted = 0;
  }

  private int copies() {
    boolean outside = context.members().strangers() || !context.config().spreading().tree();
    int others = context.others();
    return outside ? Math.min(others, context.fanOut()) : Tree.narrowFanOut(others);
  }
}
