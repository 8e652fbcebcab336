package io.gossip.node.transport;

import io.gossip.member.ByteSource;
import io.gossip.member.MemberAddress;
import io.gossip.node.stats.Counters;
import io.gossip.wire.DecodeException;
import io.gossip.wire.LinkFrames;
import io.gossip.wire.LinkHandshake;
import io.gossip.wire.StreamCodec;
import io.gossip.wire.WireOptions;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The links on which this member sends. They are opened on demand, and only to the address in the
 * member list, so that no one can attract another member's messages by claiming its name.
 *
 * <p>Large messages have their own link, so that they do not delay heartbeats. A link never makes a
 * message wait: while it is connecting, stalled or full, {@link #send} declines the message.
 */
@NullMarked
public final class OutboundLinks {
  static final int BULK_BYTES = 32 * 1024;
  static final long MAX_UNWRITTEN_BYTES = 32 * 1024 * 1024;

  /** The part of the limit that only small messages may use. */
  private static final long RESERVE_BYTES = 4 * 1024 * 1024;

  // In ticks without an acknowledgement
  static final int STALLED_TICKS = 4;
  static final int FAILED_TICKS = 30;

  static final int RECONNECT_TICKS = 10;
  static final int IDLE_TICKS = 600;

  /** Stays well below the usage limit of an AES-GCM key. */
  static final long MAX_BYTES_PER_KEY = 1L << 36;

  private record Route(String member, boolean bulk) {}

  private final Map<Route, Link> links = new HashMap<>();
  private final Set<Route> failing = new HashSet<>();
  private final Context context;
  private final WireOptions wire;
  private final StreamCodec streams;
  private final Counters counters;
  private final Counters.Count messagesOut;
  private final Counters.Count framesOut;
  private final Counters.Count bytesOut;
  private final LinkTicker ticker;
  private final String self;
  private @Nullable NetClient client;
  private long unwrittenBytes;
  private boolean closed;

  public OutboundLinks(Context context, String self, WireOptions wire, Counters counters) {
    this(context, self, wire, counters, LinkTicker.MILLIS);
  }

  OutboundLinks(
      Context context, String self, WireOptions wire, Counters counters, long tickMillis) {
    this.context = context;
    this.self = self;
    this.wire = wire;
    this.streams = new StreamCodec(wire);
    this.counters = counters;
    messagesOut = counters.count("links.messages.out");
    framesOut = counters.count("links.frames.out");
    bytesOut = counters.count("streams.bytes.out");
    ticker = new LinkTicker(context.owner(), tickMillis, this::tick);
  }

  /**
   * Queues a message, which is written at the end of this turn of the event loop and is lost if the
   * link fails. Returns false if the caller has to send it another way.
   */
  public boolean send(String member, MemberAddress address, ByteSource message) {
    if (closed || !address.dialable() || LinkFrames.size(message) > LinkFrames.CAPACITY) {
      return false;
    }
    Route route = new Route(member, message.length() >= BULK_BYTES);
    Link link = links.get(route);
    if (link == null || link.outdated(address)) {
      if (link != null) {
        link.flush();
        link.close();
      }
      link = new Link(route, address);
      links.put(route, link);
      link.connect();
      ticker.start();
    }
    return link.offer(message);
  }

  /** Whether the link for small messages has stalled or been refused, and has not worked since. */
  public boolean failing(String member) {
    return failing.contains(new Route(member, false));
  }

  /** Closes the links to a member. */
  public void close(String member) {
    for (boolean bulk : new boolean[] {false, true}) {
      failing.remove(new Route(member, bulk));
      Link link = links.remove(new Route(member, bulk));
      if (link != null) {
        link.flush();
        link.close();
      }
    }
  }

  /** Closes all links and opens no new ones. */
  public void close() {
    closed = true;
    List.copyOf(links.keySet()).forEach(route -> close(route.member));
    ticker.stop();
    if (client != null) {
      client.close();
    }
  }

  /** Returns whether any link is left. */
  boolean tick() {
    links.values().removeIf(link -> !link.tick());
    return !links.isEmpty();
  }

  private final class Link {
    private final Route route;
    private final MemberAddress address;
    private final LinkHandshake handshake;
    private final Buffer challenge = Buffer.buffer();
    private final List<ByteSource> queued = new ArrayList<>();
    private @Nullable NetSocket socket;
    private @Nullable LinkFrames frames;
    private int queuedBytes;
    private long sentBytes;
    private boolean unacknowledged = true;
    private int silentTicks;

    /** Since the latest message, or since the link has ended. */
    private int idleTicks;

    private boolean ended;

    Link(Route route, MemberAddress address) {
      this.route = route;
      this.address = address;
      this.handshake = LinkHandshake.start(wire, self, route.member);
    }

    boolean outdated(MemberAddress current) {
      return !address.equals(current) || !handshake.maySend() || sentBytes > MAX_BYTES_PER_KEY;
    }

    void connect() {
      if (client == null) {
        int timeout = (int) (FAILED_TICKS * LinkTicker.MILLIS);
        client =
            context
                .owner()
                .createNetClient(
                    new NetClientOptions().setTcpNoDelay(true).setConnectTimeout(timeout));
      }
      client
          .connect(address.port(), address.host())
          .onComplete(this::connected, problem -> fail("links.refused"));
    }

    private void connected(NetSocket connected) {
      if (ended) {
        HardClose.of(connected);
        return;
      }
      socket = connected;
      connected.exceptionHandler(problem -> fail("links.broken"));
      connected.closeHandler(end -> fail(frames == null ? "links.refused" : "links.broken"));
      connected.handler(this::read);
      write(connected, streams.sealRequest(handshake.hello()));
    }

    /** Everything after the challenge is an acknowledgement. */
    private void read(Buffer chunk) {
      if (frames == null && !ended) {
        if (challenge.appendBuffer(chunk).length() < LinkHandshake.CHALLENGE_BYTES) {
          return;
        }
        try {
          frames = handshake.complete(challenge.getBytes());
          counters.add("links.opened");
        } catch (DecodeException e) {
          fail("links.refused");
        }
      }
      if (!ended) {
        failing.remove(route);
      }
      unacknowledged = false;
      silentTicks = 0;
    }

    boolean offer(ByteSource message) {
      int size = LinkFrames.size(message);
      if (ended
          || frames == null
          || silentTicks >= STALLED_TICKS
          || unwrittenBytes + size
              > MAX_UNWRITTEN_BYTES - (size > BULK_BYTES ? RESERVE_BYTES : 0)) {
        return false;
      }
      if (queuedBytes + size > LinkFrames.CAPACITY) {
        flush();
      }
      if (queued.isEmpty()) {
        context.runOnContext(endOfTurn -> flush());
      }
      queued.add(message);
      queuedBytes += size;
      idleTicks = 0;
      return true;
    }

    void flush() {
      if (socket != null && frames != null && !queued.isEmpty()) {
        byte[] frame = frames.encode(queued);
        messagesOut.add(queued.size());
        framesOut.add(1);
        queued.clear();
        queuedBytes = 0;
        write(socket, frame);
      }
    }

    private void write(NetSocket to, byte[] bytes) {
      int size = bytes.length;
      unacknowledged = true;
      sentBytes += size;
      unwrittenBytes += size;
      bytesOut.add(size);
      to.write(FrameBuffers.wrap(bytes)).onComplete(written -> unwrittenBytes -= size);
    }

    /** Returns whether to keep it. A failed link is kept for a while, to delay the next attempt. */
    boolean tick() {
      idleTicks++;
      if (ended) {
        return idleTicks < RECONNECT_TICKS;
      }
      if (unacknowledged && ++silentTicks >= FAILED_TICKS) {
        // TCP would back off for much longer than a new connection takes.
        fail("links.timeout");
        return false;
      }
      if (silentTicks >= STALLED_TICKS) {
        failing.add(route);
      }
      if (idleTicks >= IDLE_TICKS) {
        close();
      }
      return !ended;
    }

    private void fail(String counter) {
      if (!ended) {
        counters.add(counter);
        if (frames == null) {
          failing.add(route);
        }
        close();
      }
    }

    void close() {
      ended = true;
      idleTicks = 0;
      queued.clear();
      if (socket != null) {
        HardClose.of(socket);
      }
    }
  }
}
