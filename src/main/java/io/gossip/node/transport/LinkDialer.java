package io.gossip.node.transport;

import io.gossip.core.message.Ack;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.wire.DecodeException;
import io.gossip.core.wire.LinkHandshake;
import io.gossip.core.wire.StreamCodec;
import io.gossip.core.wire.StreamReader;
import io.gossip.core.wire.WireOptions;
import io.gossip.member.MemberAddress;
import io.gossip.node.stats.Counters;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import java.util.function.IntConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Opens links of one kind: connects, sends the hello and reads the challenge. */
@NullMarked
final class LinkDialer {
  private final Context context;
  private final LinkKind kind;
  private final WireOptions wire;
  private final StreamCodec streams;
  private final Counters counters;
  private final NetClientOptions options;
  private @Nullable NetClient client;

  LinkDialer(
      Context context,
      LinkKind kind,
      WireOptions wire,
      Counters counters,
      NetClientOptions options) {
    this.context = context;
    this.kind = kind;
    this.wire = wire;
    this.streams = new StreamCodec(wire);
    this.counters = counters;
    this.options = options.setTcpNoDelay(true);
  }

  /** Returns a link that is not open yet. No event is reported before this method returns. */
  Link dial(
      MemberAddress address, String from, String to, IntConsumer unwritten, Link.Events events) {
    if (client == null) {
      client = context.owner().createNetClient(options);
    }
    LinkHandshake handshake = LinkHandshake.start(wire, from, to);
    Link link = new Link(context, handshake, counters, unwritten, events);
    client
        .connect(address.port(), address.host())
        .onComplete(
            socket -> new Greeting(socket, link, handshake, events).start(),
            cause -> context.runOnContext(later -> link.fail(String.valueOf(cause.getMessage()))));
    return link;
  }

  /** Counts an event under the name of this kind of link. */
  void count(String event) {
    counters.add(kind.counter(event));
  }

  void close() {
    if (client != null) {
      client.close();
    }
  }

  private final class Greeting {
    private final Buffer challenge = Buffer.buffer();
    private final NetSocket socket;
    private final Link link;
    private final LinkHandshake handshake;
    private final Link.Events events;
    private @Nullable StreamReader otherReply;

    Greeting(NetSocket socket, Link link, LinkHandshake handshake, Link.Events events) {
      this.socket = socket;
      this.link = link;
      this.handshake = handshake;
      this.events = events;
    }

    void start() {
      if (link.closed()) {
        HardClose.of(socket);
        return;
      }
      link.attach(socket);
      socket.handler(this::read);
      link.write(streams.sealRequest(kind.hello(handshake)));
    }

    private void read(Buffer chunk) {
      if (link.closed()) {
        return;
      }
      counters.add("streams.bytes.in", chunk.length());
      // A challenge starts with a zero byte, and no stream reply does.
      if (otherReply == null && challenge.length() == 0 && chunk.getByte(0) != 0) {
        otherReply = streams.replyReader();
      }
      try {
        if (otherReply != null) {
          otherReply.feed(chunk.getBytes()).ifPresent(this::declined);
        } else if (challenge.appendBuffer(chunk).length() >= LinkHandshake.CHALLENGE_BYTES) {
          byte[] bytes = challenge.getBytes();
          link.open(
              socket, handshake.complete(bytes), kind.twoWay() ? handshake.reverse(bytes) : null);
          count("opened");
          events.opened();
        }
      } catch (DecodeException e) {
        link.undecodable(e);
      }
    }

    private void declined(GossipMessage reply) {
      if (reply instanceof Ack) {
        link.close();
        events.unsupported();
      } else {
        link.fail("rejected by the member");
      }
    }
  }
}
