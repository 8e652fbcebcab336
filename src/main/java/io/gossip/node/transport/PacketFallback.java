package io.gossip.node.transport;

import io.gossip.core.message.Encoded;
import io.gossip.core.peer.PacketRoutes;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.Transport;
import io.gossip.core.wire.DropReason;
import io.gossip.core.wire.MessageCodec;
import io.gossip.core.wire.WireOptions;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.internal.Printable;
import io.gossip.member.internal.SomeNames;
import io.gossip.node.stats.Counters;
import io.vertx.core.Context;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects {@link PacketRoutes} to the UDP socket and to packet links. Used on the peer's context
 * only.
 */
@NullMarked
public final class PacketFallback implements PacketRoutes.Network {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.node.GossipNode");
  private static final int NAMES_PER_LINE = 8;
  private static final long REPORT_MILLIS = 1_000;
  private static final long STARTED_NANOS = System.nanoTime();

  private final Context context;
  private final PacketRoutes.Mode mode;
  private final PacketDoor door;
  private final DatagramsFirst datagrams;
  private final Counters counters;
  private final PacketRoutes routes;
  private final PacketLinks outbound;
  private final InboundLinks inbound;
  private final LinkTicker reporter;
  private final SidecarDetector sidecar = new SidecarDetector();
  private long timer = -1;
  private boolean reported;

  /**
   * Starts to route the packets of a {@link PacketDoor}.
   *
   * @param self the advertised address
   * @param members returns the name of the live vertx-gossip peer at an address, or null
   */
  public PacketFallback(
      Context context,
      PacketRoutes.Mode mode,
      ProtocolConfig protocol,
      WireOptions wire,
      Counters counters,
      PacketDoor door,
      InboundStreams streams,
      Supplier<MemberAddress> self,
      Function<MemberAddress, @Nullable String> members) {
    this.context = context;
    this.mode = mode;
    this.door = door;
    this.datagrams = DatagramsFirst.patiently(door::datagrams);
    this.counters = counters;
    long interval = protocol.probing().intervalMillis();
    PacketRoutes decisions =
        new PacketRoutes(
            mode, interval, protocol.probing().timeoutMillis(), new MessageCodec(), members, this);
    routes = decisions;
    outbound =
        new PacketLinks(
            context,
            wire,
            counters,
            self,
            address -> decisions.linkResponded(now(), address),
            interval,
            LinkTicker.MILLIS);
    inbound =
        new InboundLinks(
            context.owner(),
            LinkKind.PACKETS,
            "",
            wire,
            counters,
            this::received,
            LinkTicker.MILLIS);
    inbound.onAccept(
        (sender, socket) ->
            sidecar.accepted(
                sender, socket.remoteAddress().hostAddress(), socket.localAddress().hostAddress()));
    reporter = new LinkTicker(context.owner(), REPORT_MILLIS, this::report);
    if (mode != PacketRoutes.Mode.NEVER) {
      streams.upgrade(inbound);
    }
    door.route(
        (from, transport, message, deliver) ->
            decisions.received(now(), from, transport, message, deliver));
  }

  /** Sends a packet of the peer. */
  public void send(MemberAddress to, List<Encoded> messages, boolean checksummed) {
    routes.send(now(), to, new PacketRoutes.Packet(messages, checksummed));
  }

  private void received(String source, Bytes datagram) {
    MemberAddress from;
    try {
      from = MemberAddress.parse(source);
    } catch (IllegalArgumentException e) {
      counters.add("drops", DropReason.MALFORMED.text());
      return;
    }
    outbound.heardFrom(from);
    door.received(datagram.toArray(), from, Transport.TCP);
  }

  @Override
  public void sendDatagram(MemberAddress to, PacketRoutes.Packet packet) {
    door.send(to, packet.messages(), packet.checksummed());
  }

  @Override
  public void sendOnLink(MemberAddress to, PacketRoutes.Packet packet) {
    Bytes datagram = Bytes.wrap(door.seal(packet.messages(), packet.checksummed()));
    boolean taken = outbound.send(to, datagram, packet.probe());
    counters.add(LinkKind.PACKETS.counter(taken ? "messages.out" : "dropped"));
    if (mode == PacketRoutes.Mode.AS_NEEDED) {
      reporter.start();
    }
  }

  @Override
  public void wakeAfter(long millis) {
    long dueAt = now() + millis;
    timer = context.owner().setTimer(millis, id -> wake(dueAt));
  }

  @Override
  public void cancelWakeup() {
    context.owner().cancelTimer(timer);
  }

  private void wake(long dueAt) {
    if (datagrams.postpones(now(), dueAt)) {
      timer = context.owner().setTimer(1, id -> wake(dueAt));
    } else {
      routes.due(now());
    }
  }

  /** The sorted names of the members whose packets depend on TCP. */
  public List<String> overTcp() {
    return routes.overTcp();
  }

  /**
   * Whether a refusal at an address may only mean that a sidecar is restarting, the member's or
   * this peer's. Without UDP, no ping could contradict it, and a live member would be evicted.
   */
  public boolean sidecarMayRefuse(MemberAddress at) {
    return sidecar.detected() && routes.needsLink(at);
  }

  /** Whether the configuration forbids UDP. */
  public boolean tcpOnly() {
    return mode == PacketRoutes.Mode.ALWAYS;
  }

  /** The number of packet links in both directions. */
  public int links() {
    return outbound.size() + inbound.ends.size();
  }

  /** Logs when the fallback starts or ends, and returns whether it is still in use. */
  private boolean report() {
    List<String> names = overTcp();
    if (!reported && !names.isEmpty()) {
      LOG.info(
          "UDP does not work between this peer and {}; sending packets over TCP",
          Printable.of(SomeNames.of(names, NAMES_PER_LINE)));
    } else if (reported && names.isEmpty()) {
      LOG.info("No live member needs TCP for its packets");
    }
    reported = !names.isEmpty();
    return reported;
  }

  /** Closes the outbound links. The inbound ones close with the streams. */
  public void close() {
    cancelWakeup();
    reporter.stop();
    outbound.close();
  }

  /** The peer's clock follows the host's forward, which would end all tests at once. */
  private static long now() {
    return (System.nanoTime() - STARTED_NANOS) / 1_000_000;
  }
}
