package io.gossip.node.transport;

import io.gossip.core.message.GossipMessage;
import io.gossip.core.wire.DecodeException;
import io.gossip.core.wire.LinkHandshake;
import io.gossip.core.wire.WireOptions;
import io.gossip.member.Bytes;
import io.gossip.node.stats.Counters;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Accepts links of one kind. Their number, their incomplete frames and their idle time are bounded.
 *
 * @param <E> the type of a receiving end
 */
@NullMarked
abstract class LinkAcceptor<E extends LinkAcceptor<E>.End> implements InboundStreams.Upgrade {
  /** Without a complete message. The dialing end closes an idle link earlier. */
  static final int IDLE_TICKS = Link.IDLE_TICKS * 3 / 2;

  /** In the order in which they were accepted. */
  final List<E> ends = new ArrayList<>();

  private final Vertx vertx;
  private final LinkKind kind;
  private final String self;
  private final WireOptions wire;
  private final Counters counters;
  private final LinkTicker ticker;
  private long incompleteBytes;
  private long unwrittenBytes;

  /**
   * Creates the receiving side.
   *
   * @param self the name that a hello must be addressed to
   */
  LinkAcceptor(
      Vertx vertx,
      LinkKind kind,
      String self,
      WireOptions wire,
      Counters counters,
      long tickMillis) {
    this.vertx = vertx;
    this.kind = kind;
    this.self = self;
    this.wire = wire;
    this.counters = counters;
    ticker = new LinkTicker(vertx, tickMillis, this::tick);
  }

  abstract E accept(NetSocket socket, LinkHandshake handshake) throws DecodeException;

  @Override
  public boolean takes(NetSocket socket, GossipMessage request) throws DecodeException {
    LinkHandshake handshake = kind.received(wire, request);
    if (handshake == null) {
      return false;
    }
    String host = socket.remoteAddress().hostAddress();
    if (!handshake.to().equals(self)
        || ends.size() >= kind.maxAccepted
        || ends.stream().filter(end -> end.host.equals(host)).count() >= kind.maxAcceptedPerHost) {
      counters.add(kind.counter("turned-away"));
      HardClose.of(socket);
      return true;
    }
    E end = accept(socket, handshake);
    ends.add(end);
    byte[] challenge = LinkHandshake.challenge();
    end.link.attach(socket);
    end.link.open(
        socket, kind.twoWay() ? handshake.reverse(challenge) : null, handshake.complete(challenge));
    end.link.write(challenge);
    ticker.start();
    return true;
  }

  @Override
  public void close() {
    List.copyOf(ends).forEach(end -> end.closeInOrder());
    ticker.stop();
  }

  /** Returns whether any link is left. */
  boolean tick() {
    List.copyOf(ends).forEach(end -> end.tick());
    return !ends.isEmpty();
  }

  /** The bytes of all links that wait for the kernel. */
  long unwrittenBytes() {
    return unwrittenBytes;
  }

  /** The receiving end of one link. */
  abstract class End implements Link.Events {
    final Link link;
    final String host;

    /** The name that the sender has given. */
    final String from;

    int idleTicks;
    private int incomplete;

    End(NetSocket socket, LinkHandshake handshake) {
      host = socket.remoteAddress().hostAddress();
      from = handshake.from();
      Context context = vertx.getOrCreateContext();
      link = new Link(context, handshake, counters, size -> unwrittenBytes += size, this);
    }

    abstract void deliver(Bytes message) throws DecodeException;

    @Override
    public void received(List<Bytes> messages) throws DecodeException {
      incompleteBytes += link.buffered() - incomplete;
      incomplete = link.buffered();
      for (Bytes message : messages) {
        idleTicks = 0;
        if (!link.closed()) {
          deliver(message);
        }
      }
      if (!link.closed() && incompleteBytes > kind.maxIncompleteBytes) {
        counters.add(kind.counter("over-budget"));
        closeInOrder();
      }
    }

    void tick() {
      if (++idleTicks >= IDLE_TICKS) {
        closeInOrder();
      }
    }

    /** Closes a link that still works. */
    void closeInOrder() {
      link.close();
      forget();
    }

    @Override
    public void failed(String cause) {
      forget();
    }

    private void forget() {
      ends.removeIf(this::equals);
      incompleteBytes -= incomplete;
      incomplete = 0;
    }
  }
}
