package io.gossip.node.transport;

import io.gossip.core.wire.LinkFrames;
import io.gossip.core.wire.WireOptions;
import io.gossip.member.ByteSource;
import io.gossip.member.MemberAddress;
import io.gossip.node.stats.Counters;
import io.vertx.core.Context;
import io.vertx.core.net.NetClientOptions;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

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

  private record Route(String member, boolean bulk) {}

  private final Map<Route, Sender> links = new HashMap<>();
  private final Set<Route> failing = new HashSet<>();
  private final LinkDialer dialer;
  private final Counters.Count messagesOut;
  private final Counters.Count framesOut;
  private final LinkTicker ticker;
  private final String self;
  private Consumer<String> lost = member -> {};
  private long unwrittenBytes;
  private boolean closed;

  public OutboundLinks(Context context, String self, WireOptions wire, Counters counters) {
    this(context, self, wire, counters, LinkTicker.MILLIS);
  }

  OutboundLinks(
      Context context, String self, WireOptions wire, Counters counters, long tickMillis) {
    this.self = self;
    NetClientOptions options =
        new NetClientOptions().setConnectTimeout((int) (FAILED_TICKS * LinkTicker.MILLIS));
    dialer = new LinkDialer(context, LinkKind.MESSAGES, wire, counters, options);
    messagesOut = counters.count("links.messages.out");
    framesOut = counters.count("links.frames.out");
    ticker = new LinkTicker(context.owner(), tickMillis, this::tick);
  }

  /** Reports each member whose link has broken and cannot be opened again, as after a crash. */
  public void onLost(Consumer<String> listener) {
    lost = listener;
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
    Sender sender = links.get(route);
    if (sender == null || sender.outdated(address)) {
      if (sender != null) {
        sender.close();
      }
      sender = new Sender(route, address, false);
      links.put(route, sender);
      ticker.start();
    }
    return sender.offer(message);
  }

  /** Whether the link for small messages has stalled or been refused, and has not worked since. */
  public boolean failing(String member) {
    return failing.contains(new Route(member, false));
  }

  /** Closes the links to a member. */
  public void close(String member) {
    for (boolean bulk : new boolean[] {false, true}) {
      failing.remove(new Route(member, bulk));
      Sender sender = links.remove(new Route(member, bulk));
      if (sender != null) {
        sender.close();
      }
    }
  }

  /** Closes all links and opens no new ones. */
  public void close() {
    closed = true;
    List.copyOf(links.keySet()).forEach(route -> close(route.member));
    ticker.stop();
    dialer.close();
  }

  /** Returns whether any link is left. */
  boolean tick() {
    links.values().removeIf(link -> !link.tick());
    return !links.isEmpty();
  }

  private final class Sender implements Link.Events {
    private final Route route;
    private final MemberAddress address;
    private final Link link;
    private final boolean replacesBroken;
    private boolean unacknowledged = true;
    private long ageTicks;
    private int silentTicks;

    /** The ticks since the latest message, or since the link has ended. */
    private int idleTicks;

    Sender(Route route, MemberAddress address, boolean replacesBroken) {
      this.replacesBroken = replacesBroken;
      this.route = route;
      this.address = address;
      link = dialer.dial(address, self, route.member, size -> unwrittenBytes += size, this);
    }

    boolean outdated(MemberAddress current) {
      return !address.equals(current) || link.outdated();
    }

    @Override
    public void opened() {
      acknowledged((byte) 0);
    }

    @Override
    public void acknowledged(byte messages) {
      failing.remove(route);
      unacknowledged = false;
      silentTicks = 0;
    }

    boolean offer(ByteSource message) {
      int size = LinkFrames.size(message);
      if (link.closed()
          || !link.opened()
          || silentTicks >= STALLED_TICKS
          || unwrittenBytes + size
              > MAX_UNWRITTEN_BYTES - (size > BULK_BYTES ? RESERVE_BYTES : 0)) {
        return false;
      }
      link.send(message);
      idleTicks = 0;
      return true;
    }

    @Override
    public void written(int messages) {
      unacknowledged = true;
      messagesOut.add(messages);
      framesOut.add(1);
    }

    /** Returns whether to keep it. A failed link is kept for a while, to delay the next attempt. */
    boolean tick() {
      ageTicks++;
      idleTicks++;
      if (link.closed()) {
        return idleTicks < RECONNECT_TICKS;
      }
      if (unacknowledged && ++silentTicks >= FAILED_TICKS) {
        // TCP would back off for much longer than a new connection takes.
        link.abandon();
        ended("timeout");
        return false;
      }
      if (silentTicks >= STALLED_TICKS) {
        failing.add(route);
      }
      if (idleTicks >= Link.IDLE_TICKS) {
        close();
      }
      return !link.closed();
    }

    @Override
    public void failed(String cause) {
      ended(link.opened() ? "broken" : "refused");
      if (!link.opened() && replacesBroken) {
        lost.accept(route.member);
      } else if (link.opened() && !route.bulk && ageTicks >= RECONNECT_TICKS) {
        // Reconnecting at once distinguishes a crash from a connection reset. A recently opened
        // link waits instead, or one that always breaks would reconnect in a busy loop.
        links.put(route, new Sender(route, address, true));
      }
    }

    private void ended(String event) {
      dialer.count(event);
      idleTicks = 0;
      if (!link.opened()) {
        failing.add(route);
      }
    }

    void close() {
      link.close();
    }
  }
}
