package io.gossip.core.protocol.detection;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.IndirectPing;
import io.gossip.core.message.Nack;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Source;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.Refusal;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.context.OwnWord;
import io.gossip.core.protocol.context.Packer;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import java.util.HashMap;
import java.util.Map;

/** Pings members for others, and says so when no answer came in time. */
public final class Relays {
  /** More than any group asks of one member; a flood beyond is counted and dropped. */
  private static final int MAX_RELAYS = 1024;

  private final SwimContext core;
  private final Packer packer;
  private final Map<Long, Relay> running = new HashMap<>();

  /**
   * @param nack whether the requester wants to be told if no answer comes in time
   * @param over whether that time is over
   */
  private record Relay(long seqNo, MemberAddress requester, boolean nack, boolean over) {}

  public Relays(SwimContext core, Packer packer) {
    this.core = core;
    this.packer = packer;
  }

  public void ping(IndirectPing request, MemberAddress from, Effects out) {
    if (running.size() >= MAX_RELAYS) {
      out.refused(Refusal.BUSY, from);
      return;
    }
    if (!request.target().dialable()) {
      out.refused(Refusal.MALFORMED, from);
      return;
    }
    long seqNo = core.nextSeqNo();
    MemberAddress back = request.source().answerable() ? request.source().address() : from;
    running.put(seqNo, new Relay(request.seqNo(), back, request.nack(), false));
    Source source = OwnWord.source(core, core.members().at(request.target()));
    packer.send(new Ping(seqNo, request.node(), source, Announcement.PLAIN), request.target(), out);
    out.wakeAfter(patienceMillis(), new Wakeup.RelayLate(seqNo));
  }

  /**
   * Lifeguard §IV-A says no after four fifths of the timeout. memberlist waits for all of it, and
   * with its defaults the nack then comes a round trip after the whole probe is over: whoever
   * notices a death takes itself for slow. An answer that comes after our no still counts there,
   * and is handed on until the timeout is over.
   */
  private long patienceMillis() {
    return core.config().probing().timeoutMillis() * 4 / 5;
  }

  /** True if the ack belongs to a ping for another. */
  public boolean acked(Ack ack, Effects out) {
    Relay relay = running.remove(ack.seqNo());
    if (relay == null) {
      return false;
    }
    packer.send(new Ack(relay.seqNo(), Bytes.NIL, Announcement.PLAIN), relay.requester(), out);
    return true;
  }

  /** Comes twice for each ping: when we say no, and when no answer counts any more. */
  public void late(long seqNo, Effects out) {
    Relay relay = running.remove(seqNo);
    if (relay == null || relay.over()) {
      return;
    }
    if (relay.nack()) {
      packer.send(new Nack(relay.seqNo()), relay.requester(), out);
    }
    running.put(seqNo, new Relay(relay.seqNo(), relay.requester(), false, true));
    long rest = core.config().probing().timeoutMillis() - patienceMillis();
    out.wakeAfter(rest, new Wakeup.RelayLate(seqNo));
  }
}
