package io.gossip.jmh;

import io.gossip.core.message.Encoded;
import io.gossip.core.message.Notice;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Repair;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.MemberChange;
import io.gossip.core.protocol.SilentWorld;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import java.util.List;

/** A world that does nothing of what it is asked for, and counts what would have been sent. */
final class Silence extends SilentWorld implements Effects {
  long packets;
  long parts;

  /** Of the last ping, so that it can be answered. */
  long pinged;

  @Override
  public void sendPacket(MemberAddress to, List<Encoded> messages, boolean checksummed) {
    packets++;
    parts += messages.size();
    if (messages.get(0).message() instanceof Ping ping) {
      pinged = ping.seqNo();
    }
  }

  @Override
  public void noticed(MemberAddress from, Notice notice) {}

  @Override
  public void repaired(MemberAddress from, Repair repair) {}

  @Override
  public void deliver(MemberAddress from, Bytes payload) {}

  @Override
  public void layerState(Bytes state) {}

  @Override
  public void measured(String member, double rttMillis, Bytes payload) {}

  @Override
  public void joined(MemberAddress by) {}

  @Override
  public void changed(MemberChange change) {}

  @Override
  public void rivalAnswered(MemberAddress rival) {}
}
