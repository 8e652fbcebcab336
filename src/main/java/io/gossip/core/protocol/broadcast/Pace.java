package io.gossip.core.protocol.broadcast;

import io.gossip.core.message.Encoded;
import org.jspecify.annotations.NullMarked;

/** Admits one kind of the application's broadcasts to the next send, packet by packet. */
@NullMarked
abstract class Pace {
  /** Leaves room for membership updates among those that are kept for repair. */
  private static final int MAX_PORTION = 512;

  private final WavePacker packer;
  private long sentAt = Long.MIN_VALUE;

  // What has been admitted since the last send.
  private int broadcasts;
  private int packets;
  private int partsInPacket;
  private int bytesInPacket;

  Pace(WavePacker packer) {
    this.packer = packer;
  }

  /** Reserves another packet, after so many, and returns false if the budget has none. */
  abstract boolean reservePacket(long now, int reserved);

  /** The time until the budget can carry a packet, in milliseconds. */
  abstract long budgetDelay(long now);

  /** Reserves room for a broadcast in the next send, and returns false if there is none. */
  final boolean admit(long now, Encoded broadcast) {
    if (justSent(now) || broadcasts >= MAX_PORTION) {
      return false;
    }
    if (broadcasts == 0 || !packer.fits(broadcast, partsInPacket, bytesInPacket)) {
      if (!reservePacket(now, packets)) {
        return false;
      }
      packets++;
      partsInPacket = 0;
      bytesInPacket = 0;
    }
    broadcasts++;
    partsInPacket++;
    bytesInPacket += broadcast.size();
    return true;
  }

  /** The time until the next send can begin, in milliseconds. */
  final long delay(long now) {
    return Math.max(justSent(now) ? 1 : 0, budgetDelay(now));
  }

  /** The further calls of this millisecond wait, so that they share their packets. */
  private boolean justSent(long now) {
    return now == sentAt;
  }

  /** The admitted broadcasts have been sent. */
  final void sent(long now) {
    sentAt = now;
    broadcasts = 0;
    packets = 0;
  }
}
