package io.gossip.node.transport;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Source;
import io.gossip.core.message.UserMessage;
import io.gossip.core.wire.DecodeException;
import io.gossip.core.wire.LinkHandshake;
import io.gossip.core.wire.WireOptions;
import io.gossip.member.Bytes;
import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a link carries. Each kind has its own connections and limits, so that none delays another.
 */
@NullMarked
enum LinkKind {
  /** Raft messages, in one direction. */
  MESSAGES("links", 1_024, 256, 32 << 20),

  /** Requests, and their responses in the other direction. */
  REQUESTS("requests.links", 4_096, 1_024, 64 << 20),

  /** Datagrams, in one direction. Behind a sidecar, all of them come from one host. */
  PACKETS("packets.links", 1_024, 1_024, 32 << 20);

  /** Precedes the hello, and tells it from that of a request link. */
  private static final byte PACKETS_MARK = 'p';

  private final String counters;
  final int maxAccepted;
  final int maxAcceptedPerHost;
  final int maxIncompleteBytes;

  LinkKind(String counters, int maxAccepted, int maxAcceptedPerHost, int maxIncompleteBytes) {
    this.counters = counters;
    this.maxAccepted = maxAccepted;
    this.maxAcceptedPerHost = maxAcceptedPerHost;
    this.maxIncompleteBytes = maxIncompleteBytes;
  }

  String counter(String event) {
    return counters + "." + event;
  }

  /** Whether the receiver sends frames too, and not just acknowledgements. */
  boolean twoWay() {
    return this == REQUESTS;
  }

  /** The stream request that opens a link. A member that lacks the kind acks it as a ping. */
  GossipMessage hello(LinkHandshake handshake) {
    Bytes hello = handshake.helloBytes();
    return switch (this) {
      case MESSAGES -> handshake.hello();
      case REQUESTS -> ping(handshake, hello);
      case PACKETS -> {
        ByteBuffer marked = ByteBuffer.allocate(1 + hello.length()).put(PACKETS_MARK);
        yield ping(handshake, Bytes.wrap(marked.put(hello.toArray()).array()));
      }
    };
  }

  private static Ping ping(LinkHandshake handshake, Bytes hello) {
    return new Ping(
        0, handshake.to(), Source.NONE, Announcement.of(new Announcement.LinkHello(hello)));
  }

  /** Returns null if the request does not open a link of this kind. */
  @Nullable LinkHandshake received(WireOptions wire, GossipMessage request) throws DecodeException {
    if (this == MESSAGES) {
      return LinkHandshake.received(wire, request);
    }
    Announcement.LinkHello field =
        request instanceof Ping ping
            ? ping.announcement().field(Announcement.LinkHello.class)
            : null;
    if (field == null) {
      return null;
    }
    Bytes hello = field.value();
    if (this == PACKETS) {
      if (hello.length() == 0 || hello.toArray()[0] != PACKETS_MARK) {
        return null;
      }
      hello = hello.slice(1, hello.length() - 1);
    }
    return LinkHandshake.received(wire, new UserMessage(hello));
  }
}
