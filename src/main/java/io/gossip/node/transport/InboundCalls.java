package io.gossip.node.transport;

import io.gossip.bus.FailureCode;
import io.gossip.core.wire.DecodeException;
import io.gossip.core.wire.LinkHandshake;
import io.gossip.core.wire.WireOptions;
import io.gossip.member.Bytes;
import io.gossip.node.stats.Counters;
import io.vertx.core.Context;
import io.vertx.core.net.NetSocket;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The receiving ends of request links, which dispatch requests and send their responses. */
@NullMarked
final class InboundCalls extends LinkAcceptor<InboundCalls.Responder> {
  static final int MAX_UNWRITTEN_BYTES = 128 * 1024 * 1024;

  /** A response of this size takes no more memory than the failure that would replace it. */
  private static final int SMALL_RESPONSE_BYTES = 256;

  private final Endpoints endpoints;

  InboundCalls(
      Context context,
      String self,
      WireOptions wire,
      Counters counters,
      Endpoints endpoints,
      long tickMillis) {
    super(context.owner(), LinkKind.REQUESTS, self, wire, counters, tickMillis);
    this.endpoints = endpoints;
  }

  @Override
  Responder accept(NetSocket socket, LinkHandshake handshake) {
    return new Responder(socket, handshake);
  }

  final class Responder extends LinkAcceptor<Responder>.End {
    private final NetSocket socket;
    private long lastId;
    private boolean superseded;
    private boolean unacknowledged;

    Responder(NetSocket socket, LinkHandshake handshake) {
      super(socket, handshake);
      this.socket = socket;
    }

    @Override
    public void received(List<Bytes> messages) throws DecodeException {
      unacknowledged = true;
      super.received(messages);
      if (!link.closed() && link.congested()) {
        // The caller does not keep up with the responses, so its requests wait in its own queue.
        socket.pause();
      }
    }

    /** A ping waits behind a slow transfer, which would otherwise look like a dead connection. */
    @Override
    void tick() {
      if (unacknowledged) {
        send(CallMessage.PROGRESS);
      }
      super.tick();
    }

    @Override
    public void drained() {
      socket.resume();
    }

    @Override
    void deliver(Bytes encoded) throws DecodeException {
      CallMessage message = CallMessage.decode(encoded);
      if (message.type() == CallMessage.Type.PING) {
        send(CallMessage.signal(CallMessage.Type.PONG, message.id()));
      } else if (message.type() != CallMessage.Type.REQUEST || superseded) {
        closeInOrder();
      } else {
        if (lastId == 0) {
          supersedeEarlierLinks();
        }
        lastId = message.id();
        endpoints.dispatch(from, message, this::respond);
      }
    }

    /** A request that is delayed on an abandoned connection must not run after later ones. */
    private void supersedeEarlierLinks() {
      for (Responder earlier : ends.subList(0, ends.indexOf(this))) {
        earlier.superseded |= earlier.from.equals(from);
      }
    }

    private void respond(CallMessage answer) {
      idleTicks = 0;
      Bytes body = answer.body();
      if (body.length() > SMALL_RESPONSE_BYTES
          && unwrittenBytes() + body.length() > MAX_UNWRITTEN_BYTES) {
        String reason =
            "the request was handled, but the member's queue of responses has reached its limit of "
                + MAX_UNWRITTEN_BYTES
                + " bytes";
        send(CallMessage.failure(answer.id(), FailureCode.NO_ANSWER.failure(reason)));
      } else {
        send(answer);
      }
    }

    /** Tells the caller which of its requests will never be dispatched. */
    @Override
    void closeInOrder() {
      send(CallMessage.signal(CallMessage.Type.CLOSING, lastId));
      super.closeInOrder();
    }

    private void send(CallMessage message) {
      unacknowledged = false;
      link.send(message.encode());
    }
  }
}
