package io.gossip.node.transport;

import io.gossip.bus.FailureCode;
import io.gossip.member.Bytes;
import io.gossip.message.Announcement;
import io.gossip.message.GossipMessage;
import io.gossip.message.Ping;
import io.gossip.message.UserMessage;
import io.gossip.node.stats.Counters;
import io.gossip.wire.DecodeException;
import io.gossip.wire.LinkHandshake;
import io.gossip.wire.WireOptions;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The receiving ends of request links. Their number and their buffers are bounded. */
@NullMarked
final class InboundCalls implements InboundStreams.Upgrade {
  static final int MAX_LINKS = 4_096;
  static final int MAX_LINKS_PER_HOST = 1_024;
  static final int MAX_INCOMPLETE_BYTES = 64 * 1024 * 1024;
  static final int MAX_UNWRITTEN_BYTES = 128 * 1024 * 1024;

  /** A response of this size takes no more memory than the failure that would replace it. */
  private static final int SMALL_RESPONSE_BYTES = 256;

  /** In the order in which they were accepted. */
  private final List<Link> links = new ArrayList<>();

  private final Context context;
  private final String self;
  private final WireOptions wire;
  private final Counters counters;
  private final Endpoints endpoints;
  private final LinkTicker ticker;
  private long incompleteBytes;
  private long unwrittenBytes;

  InboundCalls(
      Context context,
      String self,
      WireOptions wire,
      Counters counters,
      Endpoints endpoints,
      long tickMillis) {
    this.context = context;
    this.self = self;
    this.wire = wire;
    this.counters = counters;
    this.endpoints = endpoints;
    ticker = new LinkTicker(context.owner(), tickMillis, this::tick);
  }

  @Override
  public boolean takes(NetSocket socket, GossipMessage request) throws DecodeException {
    Announcement.LinkHello hello =
        request instanceof Ping ping
            ? ping.announcement().field(Announcement.LinkHello.class)
            : null;
    LinkHandshake handshake =
        hello == null ? null : LinkHandshake.received(wire, new UserMessage(hello.value()));
    if (handshake == null) {
      return false;
    }
    String host = socket.remoteAddress().hostAddress();
    if (!handshake.to().equals(self)
        || links.size() >= MAX_LINKS
        || links.stream().filter(link -> link.host.equals(host)).count() >= MAX_LINKS_PER_HOST) {
      counters.add("requests.links.turned-away");
      HardClose.of(socket);
      return true;
    }
    byte[] challenge = LinkHandshake.challenge();
    Link link = new Link(socket, host, handshake, challenge);
    links.add(link);
    socket.exceptionHandler(problem -> link.close());
    socket.closeHandler(end -> link.close());
    socket.drainHandler(drained -> socket.resume());
    socket.handler(link::read);
    socket.write(Buffer.buffer(challenge));
    ticker.start();
    return true;
  }

  @Override
  public void close() {
    List.copyOf(links).forEach(Link::closeInOrder);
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
    private final CallSocket messages;
    private long lastId;
    private int incomplete;
    private int idleTicks;
    private boolean superseded;
    private boolean ended;

    Link(NetSocket socket, String host, LinkHandshake handshake, byte[] challenge)
        throws DecodeException {
      this.socket = socket;
      this.host = host;
      this.handshake = handshake;
      messages =
          new CallSocket(
              context,
              socket,
              handshake.reverse(challenge),
              handshake.complete(challenge),
              counters,
              size -> unwrittenBytes += size);
    }

    void read(Buffer chunk) {
      if (ended || !handshake.mayReceive()) {
        close();
        return;
      }
      List<CallMessage> received;
      try {
        received = messages.read(chunk);
      } catch (DecodeException e) {
        counters.add("drops", e.reason().text());
        close();
        return;
      }
      incompleteBytes += messages.buffered() - incomplete;
      incomplete = messages.buffered();
      received.forEach(this::received);
      if (!ended && incompleteBytes > MAX_INCOMPLETE_BYTES) {
        counters.add("requests.links.over-budget");
        closeInOrder();
      } else if (!ended && socket.writeQueueFull()) {
        // The caller does not keep up with the responses, so its requests wait in its own queue.
        socket.pause();
      }
    }

    private void received(CallMessage message) {
      idleTicks = 0;
      if (ended) {
        return;
      }
      if (message.type() == CallMessage.Type.PING) {
        messages.send(CallMessage.signal(CallMessage.Type.PONG, 0));
      } else if (message.type() != CallMessage.Type.REQUEST || superseded) {
        closeInOrder();
      } else {
        if (lastId == 0) {
          supersedeEarlierLinks();
        }
        lastId = message.id();
        endpoints.dispatch(handshake.from(), message, this::respond);
      }
    }

    /** A request that is delayed on an abandoned connection must not run after later ones. */
    private void supersedeEarlierLinks() {
      for (Link earlier : links.subList(0, links.indexOf(this))) {
        earlier.superseded |= earlier.handshake.from().equals(handshake.from());
      }
    }

    private void respond(CallMessage answer) {
      idleTicks = 0;
      Bytes body = answer.body();
      if (body.length() > SMALL_RESPONSE_BYTES
          && unwrittenBytes + body.length() > MAX_UNWRITTEN_BYTES) {
        String reason =
            "the request was handled, but the member's queue of responses has reached its limit of "
                + MAX_UNWRITTEN_BYTES
                + " bytes";
        messages.send(CallMessage.failure(answer.id(), FailureCode.NO_ANSWER.failure(reason)));
      } else {
        messages.send(answer);
      }
    }

    void tick() {
      if (++idleTicks >= InboundLinks.IDLE_TICKS) {
        closeInOrder();
      }
    }

    /** Tells the caller which of its requests will never be dispatched. */
    void closeInOrder() {
      messages.send(CallMessage.signal(CallMessage.Type.CLOSING, lastId));
      close();
    }

    void close() {
      if (!ended) {
        ended = true;
        links.remove(this);
        incompleteBytes -= incomplete;
        messages.close();
      }
    }
  }
}
