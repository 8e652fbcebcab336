package io.gossip.node.transport;

import io.gossip.member.Bytes;
import io.gossip.message.GossipMessage;
import io.gossip.node.stats.Counters;
import io.gossip.wire.DecodeException;
import io.gossip.wire.LinkFrames;
import io.gossip.wire.LinkHandshake;
import io.gossip.wire.WireOptions;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/**
 * The links on which this member receives. Their number and their incomplete frames are bounded. A
 * sender whose link is refused or closed uses datagrams and ordinary streams instead.
 */
@NullMarked
public final class InboundLinks implements InboundStreams.Upgrade {
  static final int MAX_LINKS = 1_024;
  static final int MAX_LINKS_PER_HOST = 256;
  static final long MAX_BUFFERED_BYTES = 32 * 1024 * 1024;

  /** Without a complete frame. Senders close idle links earlier. */
  static final int IDLE_TICKS = OutboundLinks.IDLE_TICKS * 3 / 2;

  private final Set<Link> links = new HashSet<>();
  private final String self;
  private final WireOptions wire;
  private final Counters counters;
  private final Counters.Count messagesIn;
  private final Counters.Count bytesIn;
  private final BiConsumer<String, Bytes> receiver;
  private final LinkTicker ticker;
  private long bufferedBytes;

  /**
   * Creates the receiving side.
   *
   * @param receiver gets each message with the name that its sender has given
   */
  public InboundLinks(
      Vertx vertx,
      String self,
      WireOptions wire,
      Counters counters,
      BiConsumer<String, Bytes> receiver) {
    this(vertx, self, wire, counters, receiver, LinkTicker.MILLIS);
  }

  InboundLinks(
      Vertx vertx,
      String self,
      WireOptions wire,
      Counters counters,
      BiConsumer<String, Bytes> receiver,
      long tickMillis) {
    this.self = self;
    this.wire = wire;
    this.counters = counters;
    this.receiver = receiver;
    messagesIn = counters.count("links.messages.in");
    bytesIn = counters.count("streams.bytes.in");
    ticker = new LinkTicker(vertx, tickMillis, this::tick);
  }

  @Override
  public boolean takes(NetSocket socket, GossipMessage request) throws DecodeException {
    LinkHandshake handshake = LinkHandshake.received(wire, request);
    if (handshake == null) {
      return false;
    }
    String host = socket.remoteAddress().hostAddress();
    if (!handshake.to().equals(self)
        || links.size() >= MAX_LINKS
        || links.stream().filter(link -> link.host.equals(host)).count() >= MAX_LINKS_PER_HOST) {
      counters.add("links.turned-away");
      HardClose.of(socket);
      return true;
    }
    byte[] challenge = LinkHandshake.challenge();
    Link link = new Link(socket, host, handshake, handshake.complete(challenge));
    links.add(link);
    socket.exceptionHandler(problem -> link.close());
    socket.closeHandler(end -> link.close());
    socket.handler(link::read);
    socket.write(Buffer.buffer(challenge));
    ticker.start();
    return true;
  }

  @Override
  public void close() {
    List.copyOf(links).forEach(Link::close);
    ticker.stop();
  }

  /** Returns whether any link is left. */
  boolean tick() {
    List.copyOf(links).forEach(Link::tick);
    return !links.isEmpty();
  }

  private final class Link {
    private final NetSocket socket;
    private final String host;
    private final LinkHandshake handshake;
    private final LinkFrames frames;
    private int buffered;
    private int idleTicks;
    private boolean progressed;
    private boolean ended;

    Link(NetSocket socket, String host, LinkHandshake handshake, LinkFrames frames) {
      this.socket = socket;
      this.host = host;
      this.handshake = handshake;
      this.frames = frames;
    }

    void read(Buffer chunk) {
      bytesIn.add(chunk.length());
      if (ended || !handshake.mayReceive()) {
        close();
        return;
      }
      progressed = true;
      List<Bytes> messages;
      try {
        messages = frames.decode(FrameBuffers.unwrap(chunk));
      } catch (DecodeException e) {
        counters.add("drops", e.reason().text());
        close();
        return;
      }
      bufferedBytes += frames.buffered() - buffered;
      buffered = frames.buffered();
      if (bufferedBytes > MAX_BUFFERED_BYTES) {
        counters.add("links.over-budget");
        close();
      }
      messagesIn.add(messages.size());
      for (Bytes message : messages) {
        idleTicks = 0;
        receiver.accept(handshake.from(), message);
      }
    }

    /** Acknowledges any progress, so that a slow transfer is not taken for a stalled one. */
    void tick() {
      if (++idleTicks >= IDLE_TICKS || socket.writeQueueFull()) {
        close();
      } else if (progressed) {
        progressed = false;
        socket.write(Buffer.buffer(new byte[1]));
      }
    }

    void close() {
      if (!ended) {
        ended = true;
        links.remove(this);
        bufferedBytes -= buffered;
        HardClose.of(socket);
      }
    }
  }
}
