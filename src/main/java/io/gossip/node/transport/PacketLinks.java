package io.gossip.node.transport;

import io.gossip.core.wire.WireOptions;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.node.stats.Counters;
import io.vertx.core.Context;
import io.vertx.core.net.NetClientOptions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The links on which this peer sends datagrams. Like UDP, they deliver a packet soon or not at all:
 * TCP alone would deliver the suspicions of an outage after it has ended.
 */
@NullMarked
final class PacketLinks {
  /** An acknowledgement counts modulo 256. */
  static final int MAX_UNACKNOWLEDGED = 255;

  /** This many packets fit TCP's initial window, so a probe behind them does not wait. */
  static final int MAX_AHEAD_OF_PROBE = 8;

  /** Beyond this number, the least recently used links close as soon as they are idle. */
  static final int KEPT_LINKS = 32;

  static final int MAX_LINKS = 256;

  /** How long a member that has no packet links is left alone. */
  static final int UNSUPPORTED_TICKS = 300;

  private static final int MIN_STALE_TICKS = 10;

  private record Route(MemberAddress address, boolean bulk) {}

  private record Sent(long tick, Bytes datagram) {}

  /** The least recently used comes first. */
  private final Map<Route, Sender> senders = new LinkedHashMap<>(16, 0.75f, true);

  private final LinkDialer dialer;
  private final Supplier<MemberAddress> self;
  private final Consumer<MemberAddress> responded;
  private final long staleTicks;
  private final long connectTicks;
  private final LinkTicker ticker;
  private long ticks;
  private boolean closed;

  /**
   * Creates the sending side.
   *
   * @param self the address that the receiver takes for the source of the packets
   * @param responded is told whenever a link proves that a peer runs at an address
   * @param staleMillis the age at which an undelivered packet is dropped
   */
  PacketLinks(
      Context context,
      WireOptions wire,
      Counters counters,
      Supplier<MemberAddress> self,
      Consumer<MemberAddress> responded,
      long staleMillis,
      long tickMillis) {
    this.self = self;
    this.responded = responded;
    staleTicks = Math.max(MIN_STALE_TICKS, staleMillis / LinkTicker.MILLIS);
    connectTicks = Math.max(OutboundLinks.FAILED_TICKS, staleTicks);
    NetClientOptions options =
        new NetClientOptions().setConnectTimeout((int) (connectTicks * LinkTicker.MILLIS));
    dialer = new LinkDialer(context, LinkKind.PACKETS, wire, counters, options);
    ticker = new LinkTicker(context.owner(), tickMillis, this::tick);
  }

  /** Returns false if the packet is dropped at once. */
  boolean send(MemberAddress to, Bytes datagram, boolean probe) {
    Sender sender = sender(new Route(to.folded(), false));
    if (sender != null && !probe && sender.unacknowledged.size() >= MAX_AHEAD_OF_PROBE) {
      sender = sender(new Route(to.folded(), true));
    }
    return sender != null && sender.offer(datagram);
  }

  private @Nullable Sender sender(Route route) {
    Sender sender = senders.get(route);
    if (sender != null && !sender.replaceable()) {
      return sender;
    }
    if (sender != null) {
      sender.link.close();
    } else if (closed || senders.size() >= MAX_LINKS || !route.address.dialable()) {
      return null;
    }
    sender = new Sender(route.address);
    senders.put(route, sender);
    ticker.start();
    return sender;
  }

  /** A member that has restarted must not wait for the pause that its crash has caused. */
  void heardFrom(MemberAddress from) {
    Sender sender = senders.get(new Route(from.folded(), false));
    if (sender != null) {
      sender.pausedUntil = 0;
    }
  }

  /** The number of links that are open or being opened. */
  int size() {
    return (int) senders.values().stream().filter(sender -> !sender.link.closed()).count();
  }

  void close() {
    closed = true;
    senders.values().forEach(sender -> sender.link.close());
    senders.clear();
    ticker.stop();
    dialer.close();
  }

  /** Returns whether any link is left. */
  boolean tick() {
    ticks++;
    for (Iterator<Sender> each = senders.values().iterator(); each.hasNext(); ) {
      if (!each.next().tick(senders.size() > KEPT_LINKS)) {
        each.remove();
      }
    }
    return !senders.isEmpty();
  }

  private final class Sender implements Link.Events {
    /** Includes the packets that wait for the handshake. */
    private final Deque<Sent> unacknowledged = new ArrayDeque<>();

    private final MemberAddress address;
    private final MemberAddress source = self.get();
    private final long dialedAt = ticks;
    private final Link link;
    private long usedAt = ticks;
    private long pausedUntil;
    private byte acknowledged;

    Sender(MemberAddress address) {
      this.address = address;
      // Like a datagram, a packet is for the process at the address, whatever its name.
      link = dialer.dial(address, source.toString(), "", unwritten -> {}, this);
    }

    boolean replaceable() {
      return link.closed() ? ticks >= pausedUntil : link.outdated() || !source.equals(self.get());
    }

    boolean offer(Bytes datagram) {
      if (link.closed() || unacknowledged.size() >= MAX_UNACKNOWLEDGED) {
        return false;
      }
      usedAt = ticks;
      unacknowledged.add(new Sent(ticks, datagram));
      if (link.opened()) {
        link.send(datagram);
      }
      return true;
    }

    @Override
    public void opened() {
      unacknowledged.forEach(waiting -> link.send(waiting.datagram));
      responded.accept(address);
    }

    @Override
    public void acknowledged(byte messages) {
      for (; acknowledged != messages; acknowledged++) {
        unacknowledged.poll();
      }
      responded.accept(address);
    }

    /** Returns whether to keep it. */
    boolean tick(boolean surplus) {
      if (link.closed()) {
        return ticks < pausedUntil;
      }
      boolean stale = false;
      while (!unacknowledged.isEmpty() && ticks - unacknowledged.getFirst().tick >= staleTicks) {
        unacknowledged.removeFirst();
        dialer.count("stale");
        stale = true;
      }
      if (link.opened() ? stale : ticks - dialedAt >= connectTicks) {
        dialer.count("timeout");
        link.reset();
      } else if (unacknowledged.isEmpty() && (surplus || ticks - usedAt >= Link.IDLE_TICKS)) {
        link.close();
      }
      return !link.closed();
    }

    @Override
    public void unsupported() {
      dialer.count("refused");
      pause(UNSUPPORTED_TICKS);
    }

    @Override
    public void failed(String cause) {
      dialer.count(link.opened() ? "broken" : "refused");
      pause(link.opened() ? 0 : OutboundLinks.RECONNECT_TICKS);
    }

    private void pause(int forTicks) {
      pausedUntil = ticks + forTicks;
      unacknowledged.clear();
    }
  }
}
