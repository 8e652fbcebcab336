package io.gossip.node.transport;

import io.gossip.core.message.Encoded;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Origin;
import io.gossip.core.protocol.Transport;
import io.gossip.core.wire.DropReason;
import io.gossip.core.wire.Opened;
import io.gossip.core.wire.PacketCodec;
import io.gossip.isolation.Workers;
import io.gossip.member.HostAndPort;
import io.gossip.member.MemberAddress;
import io.gossip.node.stats.Counters;
import io.gossip.node.stats.ForeignSources;
import io.gossip.node.stats.Kinds;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.net.SocketAddress;
import java.util.List;
import java.util.function.BiPredicate;

/** Datagrams in and out: opened, counted and handed to the peer, or sealed, counted and sent. */
public final class PacketDoor {
  /** Sees each message first, and passes on those that are meant for the peer. */
  interface Router {
    void received(MemberAddress from, Transport transport, GossipMessage message, Runnable deliver);
  }

  private final PeerInputs inputs;
  private final PacketCodec codec;
  private final Counters counters;
  private final ForeignSources foreign;
  private final Counters.Count packetsIn;
  private final Counters.Count bytesIn;
  private final Counters.Count packetsOut;
  private final Counters.Count bytesOut;
  private final Kinds messagesIn;
  private final Kinds messagesOut;
  private Router router = (from, transport, message, deliver) -> deliver.run();
  private BiPredicate<MemberAddress, List<GossipMessage>> screen = (from, messages) -> false;
  private PacketSocket socket;
  private long datagrams;
  private long lost;
  private int largest;

  public PacketDoor(
      PeerInputs inputs, PacketCodec codec, Counters counters, ForeignSources foreign) {
    this.inputs = inputs;
    this.codec = codec;
    this.counters = counters;
    this.foreign = foreign;
    packetsIn = counters.count("packets.in");
    bytesIn = counters.count("bytes.in");
    packetsOut = counters.count("packets.out");
    bytesOut = counters.count("bytes.out");
    messagesIn = new Kinds(counters, "messages.in.");
    messagesOut = new Kinds(counters, "messages.out.");
  }

  /** From now on packets are sent through this socket. */
  public void attach(PacketSocket newSocket) {
    socket = newSocket;
  }

  void route(Router first) {
    router = first;
  }

  /** Shows each packet to a test first. Those that it accepts do not reach the peer. */
  void screen(BiPredicate<MemberAddress, List<GossipMessage>> takes) {
    screen = takes;
  }

  /** Takes a whole datagram. Whatever the bytes are, this returns. */
  public void received(byte[] datagram, MemberAddress from) {
    datagrams++;
    packetsIn.add(1);
    bytesIn.add(datagram.length);
    received(datagram, from, Transport.UDP);
  }

  void received(byte[] datagram, MemberAddress from, Transport transport) {
    if (datagram.length >= PacketSocket.READ_BUFFER) {
      drop(DropReason.TOO_LARGE, from); // it may have been cut
      return;
    }
    Opened opened = codec.open(datagram);
    opened.drops().forEach(reason -> drop(reason, from));
    if (screen.test(from, opened.messages())) {
      opened.messages().forEach(messagesIn::add);
      return;
    }
    Origin origin = new Origin(from, datagram.length - codec.overhead());
    for (GossipMessage message : opened.messages()) {
      messagesIn.add(message);
      router.received(from, transport, message, () -> inputs.received(origin, message));
    }
  }

  public void send(MemberAddress to, List<Encoded> messages, boolean checksummed) {
    if (socket == null || !to.dialable()) {
      counters.add("packets.out.failed");
      return;
    }
    byte[] datagram = seal(messages, checksummed);
    packetsOut.add(1);
    bytesOut.add(datagram.length);
    socket.send(to, datagram).onFailure(unsent -> counters.add("packets.out.failed"));
  }

  byte[] seal(List<Encoded> messages, boolean checksummed) {
    byte[] datagram = codec.seal(messages, checksummed);
    largest = Math.max(largest, datagram.length);
    messages.forEach(part -> messagesOut.add(part.message()));
    return datagram;
  }

  /** The sender as the socket names it: never looked up, IPv4 in 4 bytes. */
  public static MemberAddress address(SocketAddress sender) {
    String host = sender.hostAddress();
    int scope = host.indexOf('%');
    String plain = scope < 0 ? host : host.substring(0, scope);
    return MemberAddress.of(new HostAndPort(plain, sender.port()));
  }

  /**
   * Asks the system how many datagrams it has dropped because this process was slow, and counts.
   */
  public Future<Void> countLost(Context context) {
    return Workers.HEALTH
        .run(context, () -> KernelDrops.of(socket.address()))
        .map(
            now -> {
              counters.add("drops", "buffer full", Math.max(0, now - lost));
              lost = Math.max(lost, now);
              return null;
            });
  }

  /** The number of datagrams read so far. */
  public long datagrams() {
    return datagrams;
  }

  /** Bytes that label and encryption cost each packet. */
  public int overhead() {
    return codec.overhead();
  }

  /** Bytes of the largest packet sent so far. */
  public int largest() {
    return largest;
  }

  private void drop(DropReason reason, MemberAddress from) {
    counters.add("drops", reason.text());
    foreign.dropped(reason, from);
  }
}
