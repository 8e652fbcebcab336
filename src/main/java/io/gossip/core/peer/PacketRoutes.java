package io.gossip.core.peer;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Encoded;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.IndirectPing;
import io.gossip.core.message.Nack;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Source;
import io.gossip.core.protocol.Transport;
import io.gossip.member.MemberAddress;
import io.gossip.member.internal.Newest;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides which packets are copied to a TCP link. It sits between a {@link Peer} and the network,
 * and the peer does not know of it.
 *
 * <p>The fallback only adds copies: every datagram that the peer would have sent is still sent. A
 * wrong decision therefore costs traffic, but never makes a member unreachable.
 *
 * <pre>
 *            unanswered ping     2 missed          4, link works            9 missed
 *   no route -----------> TESTING ------> COPYING -----------> CONFIRMED --------> REPORTED
 *      ^                     |               |                     |                   |
 *      +---------------------+---------------+---------------------+-------------------+
 *                               an ack arrives in a datagram
 * </pre>
 *
 * <p>An ack takes the transport of its ping, so an ack in a datagram proves both directions.
 */
@NullMarked
public final class PacketRoutes {
  /** A single lost datagram does not open a connection. */
  private static final int MISSES_UNTIL_COPYING = 2;

  /** With 10% loss in each direction, one test in 800 misses so many pings. */
  private static final int MISSES_UNTIL_DECIDED = 4;

  /**
   * The further pings are a probe interval apart. A receive buffer that overflows for a moment must
   * not be reported as a network without UDP.
   */
  private static final int MISSES_UNTIL_REPORTED = MISSES_UNTIL_DECIDED + 5;

  private static final long UNUSED_MILLIS = 600_000;
  private static final int MAX_ROUTES = 16_384;
  private static final int MAX_PENDING = 4_096;
  private static final int MAX_KEPT = 32;
  private static final int RETESTS_PER_STEP = 16;

  /** The peer counts its sequence numbers up from zero. */
  private static final long FIRST_SEQ_NO = 1L << 31;

  /** The messages of one datagram. */
  public record Packet(List<Encoded> messages, boolean checksummed) {
    /** Whether failure detection waits for it. */
    public boolean probe() {
      return first(Ping.class) != null
          || first(Ack.class) != null
          || first(IndirectPing.class) != null
          || first(Nack.class) != null;
    }

    private <M extends GossipMessage> @Nullable M first(Class<M> type) {
      for (Encoded part : messages) {
        if (type.isInstance(part.message())) {
          return type.cast(part.message());
        }
      }
      return null;
    }
  }

  /** The transports. None of these methods may call back. */
  public interface Network {
    void sendDatagram(MemberAddress to, Packet packet);

    /** Opens a link if there is none, and drops the packet if it cannot be sent soon. */
    void sendOnLink(MemberAddress to, Packet packet);

    /** Calls {@link #due} once. */
    void wakeAfter(long millis);

    /** Cancels the pending call of {@link #due}. */
    void cancelWakeup();
  }

  /** When packets take links. */
  public enum Mode {
    NEVER,
    AS_NEEDED,

    /** No datagram is sent, and those that arrive are ignored. */
    ALWAYS
  }

  /** The result of the latest test that had one, with any member. */
  private enum Udp {
    UNTESTED,
    WORKS,
    FAILS
  }

  private static final class Route {
    final MemberAddress address;

    /** What was sent before the copying began. */
    final List<Packet> kept = new ArrayList<>();

    boolean copying;

    /** Whether the member has responded on a link since the route was opened or reported. */
    boolean linkWorks;

    int misses;
    long testedAt;
    long usedAt;

    Route(MemberAddress address) {
      this.address = address;
    }

    boolean confirmed() {
      return misses >= MISSES_UNTIL_DECIDED;
    }

    boolean reported() {
      return misses >= MISSES_UNTIL_REPORTED;
    }
  }

  /** A ping in a datagram. It is a test if this class has sent it, and not the peer. */
  private record Pending(MemberAddress to, long sentAt, boolean test) {}

  private record Arrival(long seqNo, Transport transport) {}

  private final Map<MemberAddress, Route> routes = Newest.used(MAX_ROUTES);
  private final Set<Route> undecided = new LinkedHashSet<>();
  private final Set<Route> retests = new LinkedHashSet<>();
  private final Map<Long, Pending> pending = Newest.added(MAX_PENDING);
  private final Mode mode;
  private final long probeIntervalMillis;
  private final long probeTimeoutMillis;
  private final Encoded.Encoder encoder;
  private final Function<MemberAddress, @Nullable String> members;
  private final Network network;
  private @Nullable Arrival ping;
  private Udp udp;
  private double slowestMillis;
  private long tests;
  private boolean waking;

  /**
   * Creates the routes of a peer.
   *
   * @param members returns the name of the live vertx-gossip peer at an address, or null
   */
  public PacketRoutes(
      Mode mode,
      long probeIntervalMillis,
      long probeTimeoutMillis,
      Encoded.Encoder encoder,
      Function<MemberAddress, @Nullable String> members,
      Network network) {
    this.mode = mode;
    this.probeIntervalMillis = probeIntervalMillis;
    this.probeTimeoutMillis = probeTimeoutMillis;
    this.encoder = encoder;
    this.members = members;
    this.network = network;
    udp = mode == Mode.ALWAYS ? Udp.FAILS : Udp.UNTESTED;
  }

  /** Sends a packet of the peer. */
  public void send(long now, MemberAddress to, Packet packet) {
    Ack ack = ping == null ? null : packet.first(Ack.class);
    if (ping != null && ack != null && ack.seqNo() == ping.seqNo) {
      if (ping.transport == Transport.TCP) {
        network.sendOnLink(to, packet);
      } else {
        datagram(to, packet);
      }
      return;
    }
    datagram(to, packet);
    Route route = mode == Mode.NEVER ? null : route(now, to, packet);
    if (route == null) {
      return;
    }
    route.usedAt = now;
    if (route.copying) {
      network.sendOnLink(to, packet);
    } else if (route.kept.size() < MAX_KEPT) {
      route.kept.add(packet);
    }
    if (route.reported() && now - route.testedAt >= probeIntervalMillis) {
      test(now, route);
    }
  }

  /** Returns the route for a packet, or null if there is no reason to doubt UDP. */
  private @Nullable Route route(long now, MemberAddress to, Packet packet) {
    Route route = routes.get(to.folded());
    Ping sent = packet.first(Ping.class);
    if (route != null || (sent == null && udp == Udp.WORKS) || members.apply(to) == null) {
      return route;
    }
    route = open(now, to);
    // In a large cluster without UDP, most packets are the first to their member.
    route.copying = udp == Udp.FAILS;
    if (sent == null || route.copying) {
      test(now, route);
    } else {
      pending.put(sent.seqNo(), new Pending(route.address, now, false));
    }
    return route;
  }

  private Route open(long now, MemberAddress to) {
    for (Iterator<Route> oldest = routes.values().iterator(); oldest.hasNext(); oldest.remove()) {
      if (now - oldest.next().usedAt < UNUSED_MILLIS) {
        break;
      }
    }
    Route route = new Route(to.folded());
    route.testedAt = now;
    route.usedAt = now;
    routes.put(route.address, route);
    undecided.add(route);
    wake(patienceMillis());
    return route;
  }

  /**
   * Takes a message of a packet.
   *
   * @param deliver passes it to the peer; not called for messages that are not meant for it
   */
  public void received(
      long now, MemberAddress from, Transport transport, GossipMessage message, Runnable deliver) {
    if (transport == Transport.TCP) {
      copied(now, from);
    } else if (mode == Mode.ALWAYS || (message instanceof Ack ack && acked(now, from, ack))) {
      return;
    }
    ping = message instanceof Ping asked ? new Arrival(asked.seqNo(), transport) : null;
    try {
      deliver.run();
    } finally {
      ping = null;
    }
  }

  /**
   * Handles a packet that arrived on a link. Its sender suspects that UDP fails, so responses are
   * copied to a link too.
   */
  private void copied(long now, MemberAddress from) {
    Route route = routes.get(from.folded());
    if (route == null) {
      route = open(now, from);
      test(now, route);
    }
    route.usedAt = now;
    route.linkWorks = true;
    copy(route);
  }

  /** Records that the peer at an address has accepted a link or acknowledged data on it. */
  public void linkResponded(long now, MemberAddress from) {
    Route route = routes.get(from.folded());
    if (route != null) {
      route.usedAt = now;
      route.linkWorks = true;
    }
  }

  /** Returns whether the ack responds to a test. */
  private boolean acked(long now, MemberAddress from, Ack ack) {
    Pending sent = pending.get(ack.seqNo());
    // A relay's ack has the sequence number of the direct ping, but none of the member's fields.
    if (sent == null
        || !(sent.test || from.samePlace(sent.to) || !ack.announcement().fields().isEmpty())) {
      return false;
    }
    pending.remove(ack.seqNo());
    slowestMillis =
        Math.max((double) Math.min(now - sent.sentAt, probeTimeoutMillis), 0.9 * slowestMillis);
    Route route = routes.get(sent.to);
    // Once the peer's ping was copied, a delayed ack may respond to the copy.
    if (sent.test || route == null || !route.copying) {
      udp = Udp.WORKS;
      if (route != null) {
        restore(route);
      }
    }
    return sent.test;
  }

  private void restore(Route route) {
    routes.remove(route.address);
    undecided.remove(route);
    if (route.reported() && !retests.remove(route) && retests.isEmpty()) {
      // A firewall rule rarely concerns one member, and the next probe may be minutes away.
      routes.values().stream().filter(Route::reported).forEach(retests::add);
    }
    wake(patienceMillis());
  }

  /** Continues the tests. */
  public void due(long now) {
    waking = false;
    long patience = patienceMillis();
    long next = patience;
    for (Route route : List.copyOf(undecided)) {
      long left = route.testedAt + (route.confirmed() ? probeIntervalMillis : patience) - now;
      if (left > 0) {
        next = Math.min(next, left);
      } else {
        missed(now, route);
      }
    }
    for (Route route : retests.stream().limit(RETESTS_PER_STEP).toList()) {
      retests.remove(route);
      test(now, route);
    }
    wake(next);
  }

  private void missed(long now, Route route) {
    if (++route.misses >= MISSES_UNTIL_COPYING) {
      copy(route);
    }
    if (route.misses == MISSES_UNTIL_DECIDED) {
      if (!route.linkWorks) {
        // A member that has crashed or is cut off says nothing about UDP.
        undecided.remove(route);
        routes.remove(route.address, route);
        return;
      }
      udp = Udp.FAILS;
    }
    if (route.reported()) {
      undecided.remove(route);
      // A member that has stalled since its link was opened misses the pings too.
      route.linkWorks = false;
    } else {
      test(now, route);
    }
  }

  private void copy(Route route) {
    route.copying = true;
    route.kept.forEach(packet -> network.sendOnLink(route.address, packet));
    route.kept.clear();
  }

  private void test(long now, Route route) {
    long seqNo = FIRST_SEQ_NO + tests++ % FIRST_SEQ_NO;
    route.testedAt = now;
    pending.put(seqNo, new Pending(route.address, now, true));
    Ping test = new Ping(seqNo, "", Source.NONE, Announcement.PLAIN);
    datagram(route.address, new Packet(List.of(encoder.encode(test)), false));
  }

  private void datagram(MemberAddress to, Packet packet) {
    if (mode != Mode.ALWAYS) {
      network.sendDatagram(to, packet);
    }
  }

  /** Long enough that a distant or busy member is not sent a copy of every probe. */
  private long patienceMillis() {
    long least = Math.max(1, probeTimeoutMillis / 5);
    return Math.max(least, Math.min(Math.round(1.5 * slowestMillis), probeTimeoutMillis / 2));
  }

  /** Keeps a timer only while a test is open, or each answered probe would wake an idle peer. */
  private void wake(long millis) {
    boolean needed = !undecided.isEmpty() || !retests.isEmpty();
    if (needed && !waking) {
      network.wakeAfter(millis);
    } else if (waking && !needed) {
      network.cancelWakeup();
    }
    waking = needed;
  }

  /** Whether the latest tests say that a ping to the address gets its ack only over a link. */
  public boolean needsLink(MemberAddress to) {
    Route route = routes.get(to.folded());
    return udp == Udp.FAILS || (route != null && route.confirmed());
  }

  /** The sorted names of the live members whose packets have depended on TCP for some seconds. */
  public List<String> overTcp() {
    return routes.values().stream()
        .filter(route -> route.reported() && route.linkWorks)
        .map(route -> members.apply(route.address))
        .filter(Objects::nonNull)
        .sorted()
        .toList();
  }
}
