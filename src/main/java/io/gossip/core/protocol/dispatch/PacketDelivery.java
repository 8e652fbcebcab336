package io.gossip.core.protocol.dispatch;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.Carried;
import io.gossip.core.message.Announcement.RefusalAsked;
import io.gossip.core.message.Announcement.SignatureAsked;
import io.gossip.core.message.Dead;
import io.gossip.core.message.Encoded;
import io.gossip.core.message.ErrorReply;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.IndirectPing;
import io.gossip.core.message.Nack;
import io.gossip.core.message.Notice;
import io.gossip.core.message.Offer;
import io.gossip.core.message.Ping;
import io.gossip.core.message.PushPull;
import io.gossip.core.message.Repair;
import io.gossip.core.message.Run;
import io.gossip.core.message.Suspect;
import io.gossip.core.message.UserMessage;
import io.gossip.core.message.Watch;
import io.gossip.core.message.Wave;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.Refusal;
import io.gossip.core.protocol.context.OwnWord;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.List;

/** Hands one message of a datagram to the rule that it concerns. */
public final class PacketDelivery implements GossipMessage.Receiver {
  private final SwimContext core;
  private final Rules rules;
  private final long now;
  private final MemberAddress from;
  private final Effects out;

  public PacketDelivery(SwimContext core, Rules rules, long now, MemberAddress from, Effects out) {
    this.core = core;
    this.rules = rules;
    this.now = now;
    this.from = from;
    this.out = out;
  }

  @Override
  public void onPing(Ping ping) {
    if (ping.node().isEmpty() || core.self().is(ping.node())) {
      MemberAddress back = ping.source().answerable() ? ping.source().address() : from;
      Bytes payload = core.layer().ackPayload();
      Entry by = rules.contacts().sender(ping.source(), from);
      rules.contacts().heard(by, ping.announcement().announced());
      RefusalAsked about = ping.announcement().field(RefusalAsked.class);
      if (about != null && rules.inquests().asked(now, ping.seqNo(), back, by, about, out)) {
        return;
      }
      if (by != null) {
        OwnWord.heard(core, now, by.name(), ping.announcement());
        rules.aliveRule().runRule().compare(now, ping.announcement(), by, out);
      }
      Announcement own = OwnWord.withAck(core, now, ping, from);
      answer(new Ack(ping.seqNo(), payload, rules.seedWaits().answer(now, ping, own)), back, ping);
    } else {
      out.refused(Refusal.UNEXPECTED, from);
    }
  }

  /** What a ping carries is told to others by those who know how; its ack needs no company. */
  private void answer(Ack ack, MemberAddress back, Ping ping) {
    Carried carried = ping.announcement().field(Carried.class);
    Entry asker = core.members().get(ping.source().node());
    if (asker != null && asker.is(MemberState.DEAD) && asker.announced()) {
      // One of ours that we hold for dead may not know yet.
      Dead held = new Dead(asker.incarnation(), asker.name(), core.self().name);
      List<Encoded> parts = List.of(core.encoder().encode(held), core.encoder().encode(ack));
      out.sendPacket(back, parts, false);
    } else if (asksForClaim(ping)) {
      Encoded claim = core.encoder().encode(rules.refutation().claim());
      out.sendPacket(back, List.of(claim, core.encoder().encode(ack)), false);
    } else if (carried == null) {
      rules.packer().send(ack, back, out);
    } else {
      out.sendPacket(back, List.of(core.encoder().encode(ack)), false);
    }
    if (carried != null) {
      core.noteDuplicate(carried.message());
      carried.message().deliverTo(this);
    }
  }

  /** The answer is larger than the question: only members get it. */
  private boolean asksForClaim(Ping ping) {
    boolean signature =
        ping.announcement().field(SignatureAsked.class) != null && core.signatures().on();
    return (signature || ping.announcement().field(Run.Asked.class) != null)
        && !core.self().leaving()
        && core.members().at(from) != null;
  }

  @Override
  public void onIndirectPing(IndirectPing request) {
    rules.relays().ping(request, from, out);
  }

  @Override
  public void onAck(Ack ack) {
    boolean expected =
        rules.prober().acked(now, ack, from, out)
            || greeted(ack)
            || rules.cuts().acked(ack.seqNo())
            || rules.relays().acked(ack, out)
            || rules.leaver().acked(ack.seqNo(), out)
            || rules.addressCheck().acked(ack.seqNo(), out)
            || rules.inquests().acked(now, ack, out)
            || rules.reconnector().acked(ack.seqNo(), out);
    if (expected) {
      core.health().contactConfirmed(now);
      rules.seedWaits().acked(ack);
      rules.contacts().heard(core.members().at(from), ack.announcement().announced());
    } else {
      out.refused(Refusal.UNEXPECTED, from);
    }
  }

  private boolean greeted(Ack ack) {
    boolean expected = rules.contacts().acked(ack);
    if (expected) {
      out.greeted(ack.seqNo());
    }
    return expected;
  }

  @Override
  public void onNack(Nack nack) {
    rules.prober().nacked(now, nack.seqNo(), from);
    rules.cuts().nacked(now, nack.seqNo(), from);
    rules.inquests().nacked(now, nack.seqNo(), out);
  }

  @Override
  public void onSuspect(Suspect claim) {
    rules.suspectRule().apply(now, claim, from, out);
  }

  @Override
  public void onAlive(Alive claim) {
    if (claim.address().port() != 0) {
      rules.aliveRule().apply(now, claim, from, out);
      return;
    }
    MemberAddress address = core.self().withPort(claim.address());
    Alive completed =
        new Alive(
            claim.incarnation(),
            claim.node(),
            address,
            claim.meta(),
            claim.versions(),
            claim.announcement());
    rules.aliveRule().apply(now, completed, from, out);
  }

  @Override
  public void onDead(Dead claim) {
    rules.deadRule().apply(now, claim, from, out);
  }

  @Override
  public void onUserMessage(UserMessage message) {
    out.deliver(from, message.payload());
  }

  @Override
  public void onNotice(Notice notice) {
    out.noticed(from, notice);
  }

  @Override
  public void onWave(Wave wave) {
    rules.eagerPush().received(now, wave, from, message -> message.deliverTo(this), out);
  }

  @Override
  public void onOffer(Offer offer) {
    rules.lazyPush().received(now, offer, from, out);
  }

  @Override
  public void onRepair(Repair repair) {
    out.repaired(from, repair);
  }

  @Override
  public void onPushPull(PushPull exchange) {
    out.refused(Refusal.UNEXPECTED, from);
  }

  @Override
  public void onWatch(Watch hello) {
    out.refused(Refusal.UNEXPECTED, from);
  }

  @Override
  public void onErrorReply(ErrorReply error) {
    out.refused(Refusal.UNEXPECTED, from);
  }
}
