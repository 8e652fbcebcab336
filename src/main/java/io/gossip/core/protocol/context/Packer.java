package io.gossip.core.protocol.context;

import io.gossip.core.message.Dead;
import io.gossip.core.message.Encoded;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.Lane;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.MemberAddress;
import java.util.ArrayList;
import java.util.List;

/** Fills packets with rumours up to the budget (memberlist §9). */
public final class Packer {
  /** Header of a compound: type and count. */
  private static final int COMPOUND_BYTES = 2;

  /** Length that a compound writes for each part. */
  public static final int PART_BYTES = 2;

  /** CRC header, which memberlist forgets to count. */
  private static final int CRC_BYTES = 5;

  private final SwimContext core;

  public Packer(SwimContext core) {
    this.core = core;
  }

  /**
   * Sends a message with as many rumours as still fit; one of ours has had them with the waves, or
   * learns of them by their numbers.
   */
  public void send(GossipMessage message, MemberAddress to, Effects out) {
    Encoded first = core.encoder().encode(message);
    if (core.usesLazyPush(core.members().at(to))) {
      out.sendPacket(to, List.of(first), false);
      return;
    }
    List<Encoded> parts = new ArrayList<>();
    parts.add(first);
    parts.addAll(rumours(first.size() + PART_BYTES, false));
    out.sendPacket(to, parts, false);
  }

  /** Sends messages alone, as one packet. */
  public void sendAlone(List<GossipMessage> messages, Entry to, Effects out) {
    List<Encoded> parts = messages.stream().map(core.encoder()::encode).toList();
    out.sendPacket(to.address(), parts, to.takesChecksum());
  }

  /** Sends rumours only, if there are any for this member. */
  public void gossip(Entry to, Effects out) {
    List<Encoded> parts = rumours(0, to.announced());
    if (!parts.isEmpty()) {
      out.sendPacket(to.address(), parts, to.takesChecksum());
    }
  }

  /** Sends one of ours what travels in no wave. */
  public void state(Entry to, Effects out) {
    int budget = room(core.config());
    List<Encoded> parts =
        core.lanes().queue(Lane.STATE).take(PART_BYTES, budget, core.retransmitLimit());
    if (!parts.isEmpty()) {
      out.sendPacket(to.address(), parts, to.takesChecksum());
    }
  }

  /** Bytes of the largest rumour that a packet of its own can carry. */
  public static int room(ProtocolConfig config) {
    return config.gossip().packetBytes() - COMPOUND_BYTES - CRC_BYTES - PART_BYTES;
  }

  private List<Encoded> rumours(int used, boolean announced) {
    if (core.queuesEmpty()) {
      return List.of();
    }
    int limit = core.retransmitLimit();
    int budget = core.config().gossip().packetBytes() - COMPOUND_BYTES - CRC_BYTES - used;
    List<Encoded> rumours =
        new ArrayList<>(core.queue().take(PART_BYTES, budget, limit, this::free));
    if (!core.lanes().isEmpty()) {
      int taken = rumours.stream().mapToInt(rumour -> rumour.size() + PART_BYTES).sum();
      rumours.addAll(core.lanes().take(PART_BYTES, budget - taken, limit, announced));
    }
    return rumours;
  }

  /** That a member has left waits for its intent to leave, or Serf would call it a failure. */
  private boolean free(Encoded rumour) {
    return !(rumour.message() instanceof Dead dead
        && dead.from().equals(dead.node())
        && core.lanes().leaveWaits(dead.node()));
  }
}
