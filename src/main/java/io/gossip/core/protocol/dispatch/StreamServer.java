package io.gossip.core.protocol.dispatch;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.Speaker;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Ping;
import io.gossip.core.message.PushPull;
import io.gossip.core.message.UserMessage;
import io.gossip.core.message.ViewMessage;
import io.gossip.core.message.Watch;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.Refusal;
import io.gossip.core.protocol.context.Contacts;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.detection.Watches;
import io.gossip.core.protocol.sync.NameGuard;
import io.gossip.core.protocol.sync.PushPulls;
import io.gossip.core.protocol.sync.ViewRepair;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;

/** Serves the one request of a stream that somebody else opened (memberlist §5). */
public final class StreamServer {
  private final SwimContext core;
  private final PushPulls pushPulls;
  private final NameGuard nameGuard;
  private final ViewRepair viewRepair;
  private final Watches watches;
  private final Contacts contacts;

  StreamServer(
      SwimContext core,
      PushPulls pushPulls,
      NameGuard nameGuard,
      ViewRepair viewRepair,
      Watches watches,
      Contacts contacts) {
    this.contacts = contacts;
    this.core = core;
    this.pushPulls = pushPulls;
    this.nameGuard = nameGuard;
    this.viewRepair = viewRepair;
    this.watches = watches;
  }

  /** Whether it says itself that it comes from one of ours. */
  private static boolean spoken(PushPull exchange) {
    return exchange.nodes().stream()
        .anyMatch(node -> node.announcement().field(Speaker.class) != null);
  }

  public void received(
      long now, long token, MemberAddress from, GossipMessage request, Effects out) {
    if (request instanceof PushPull exchange) {
      GossipMessage refusal = nameGuard.refusal(exchange, out);
      if (refusal != null) {
        out.reply(token, refusal);
        return;
      }
      // Our state first: the asker shall see the group as it was without him.
      PushPull reply = pushPulls.reply(exchange);
      out.reply(token, spoken(exchange) ? viewRepair.compact(reply) : reply);
      pushPulls.merge(now, exchange, from, out);
    } else if (request instanceof Ping ping
        && (ping.node().isEmpty() || core.self().is(ping.node()))) {
      contacts.heard(contacts.sender(ping.source(), from), ping.announcement().announced());
      out.reply(token, new Ack(ping.seqNo(), Bytes.NIL, Announcement.PLAIN));
    } else if (request instanceof Watch hello) {
      if (!watches.accepts(token, hello, out)) {
        out.closeStream(token);
      }
    } else if (request instanceof UserMessage message) {
      out.closeStream(token);
      out.deliver(from, message.payload());
    } else {
      ViewMessage answer =
          request instanceof ViewMessage repair ? viewRepair.serve(now, repair, out) : null;
      if (answer != null) {
        out.reply(token, answer);
      } else {
        out.closeStream(token);
        out.refused(Refusal.UNEXPECTED, from);
      }
    }
  }
}
