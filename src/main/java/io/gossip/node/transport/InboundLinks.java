package io.gossip.node.transport;

import io.gossip.core.wire.DecodeException;
import io.gossip.core.wire.LinkHandshake;
import io.gossip.core.wire.WireOptions;
import io.gossip.member.Bytes;
import io.gossip.node.stats.Counters;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/** The receiving ends of one-way links, which deliver messages and acknowledge them. */
@NullMarked
public final class InboundLinks extends LinkAcceptor<InboundLinks.Receiver> {
  private final Counters.Count messagesIn;
  private final BiConsumer<String, Bytes> receiver;
  private BiConsumer<String, NetSocket> observer = (sender, socket) -> {};

  /**
   * Creates the receiving side for Raft messages.
   *
   * @param receiver gets each message with the name that its sender has given
   */
  public InboundLinks(
      Vertx vertx,
      String self,
      WireOptions wire,
      Counters counters,
      BiConsumer<String, Bytes> receiver) {
    this(vertx, LinkKind.MESSAGES, self, wire, counters, receiver, LinkTicker.MILLIS);
  }

  InboundLinks(
      Vertx vertx,
      LinkKind kind,
      String self,
      WireOptions wire,
      Counters counters,
      BiConsumer<String, Bytes> receiver,
      long tickMillis) {
    super(vertx, kind, self, wire, counters, tickMillis);
    this.receiver = receiver;
    messagesIn = counters.count(kind.counter("messages.in"));
  }

  /** Shows each new link to the observer, with the name that its sender has given. */
  void onAccept(BiConsumer<String, NetSocket> observer) {
    this.observer = observer;
  }

  @Override
  Receiver accept(NetSocket socket, LinkHandshake handshake) {
    observer.accept(handshake.from(), socket);
    return new Receiver(socket, handshake);
  }

  final class Receiver extends LinkAcceptor<Receiver>.End {
    private int messages;
    private boolean progressed;

    Receiver(NetSocket socket, LinkHandshake handshake) {
      super(socket, handshake);
    }

    @Override
    public void received(List<Bytes> complete) throws DecodeException {
      progressed = true;
      super.received(complete);
    }

    @Override
    void deliver(Bytes message) {
      messages++;
      messagesIn.add(1);
      receiver.accept(from, message);
    }

    /** Acknowledges any progress, so that a slow transfer is not taken for a stalled one. */
    @Override
    void tick() {
      if (link.congested()) {
        closeInOrder();
      } else if (progressed) {
        progressed = false;
        link.write(new byte[] {(byte) messages});
      }
      super.tick();
    }
  }
}
