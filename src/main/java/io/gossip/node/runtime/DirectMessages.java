package io.gossip.node.runtime;

import io.gossip.bus.FailureCode;
import io.gossip.bus.NotDeliveredException;
import io.gossip.bus.internal.ClusterMessage;
import io.gossip.bus.internal.DirectRequest;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.node.transport.OutboundStreams;
import io.vertx.core.Future;
import org.jspecify.annotations.NullMarked;

/**
 * Sends messages to one member: on the request link if the member has one, and otherwise in a
 * packet or a stream. Used on the node's context only.
 */
@NullMarked
final class DirectMessages {
  static final String ENDPOINT = "message";

  private DirectMessages() {}

  static Future<Void> send(GossipNode node, RunningPeer peer, Bytes payload, String to) {
    // The cluster manager has links of its own, and uses messages when those do not work.
    if (ClusterMessage.is(payload)
        || to.equals(peer.name())
        || !peer.extended(to)
        || peer.liveAddress(to) == null) {
      return sendWithoutLink(peer, payload, to);
    }
    Bytes body = new NamedPayload(node.address().toString(), payload).encode();
    return node.calls()
        .call(to, ENDPOINT, body, DirectRequest.DEFAULT_TIMEOUT_MILLIS)
        .<Void>mapEmpty()
        .recover(
            cause ->
                unfitForLink(cause)
                    ? node.call(running -> sendWithoutLink(running, payload, to))
                    : Future.failedFuture(cause));
  }

  /** Whether a call was refused because the member has no request links, or for its size. */
  static boolean unfitForLink(Throwable cause) {
    return cause instanceof NotDeliveredException refusal
        && (refusal.failureCode() == FailureCode.CONFLICT.code()
            || refusal.failureCode() == FailureCode.TOO_LARGE.code());
  }

  private static Future<Void> sendWithoutLink(RunningPeer peer, Bytes payload, String to) {
    OutboundStreams streams = peer.parts().outbound();
    long before = streams.overflows();
    peer.peer().sendToOne(peer.now(), payload, to, peer.effects());
    return streams.overflows() == before
        ? Future.succeededFuture()
        : Future.failedFuture(
            new NotDeliveredException(
                FailureCode.TOO_MANY, "the queue of messages to member " + to + " is full"));
  }

  static Future<Bytes> received(RunningPeer peer, String from, Bytes body) {
    NamedPayload message = NamedPayload.decode(body);
    MemberAddress address = MemberAddress.parse(message.name());
    peer.effects().deliver(address, from, "", message.payload());
    return Future.succeededFuture(Bytes.EMPTY);
  }
}
