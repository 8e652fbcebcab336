package io.gossip.sim;

import io.gossip.core.message.Encoded;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.peer.PacketRoutes;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.Transport;
import io.gossip.core.wire.MessageCodec;
import io.gossip.member.MemberAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs the {@link PacketRoutes} of one run of a simulated peer, in place of PacketFallback. The
 * links are a model of PacketLinks: they deliver in order, and soon or not at all.
 */
final class SimulatedFallback implements PacketPath, PacketRoutes.Network {
  private static final long CONNECT_MILLIS = 3_000;
  private static final long RECONNECT_MILLIS = 1_000;
  private static final long RETRANSMIT_MILLIS = 200;

  private final SimulatedHosts hosts;
  private final Simulation simulation;
  private final SimPeer peer;
  private final int generation;
  private final long staleMillis;
  private final PacketRoutes routes;
  private final Map<MemberAddress, Link> links = new HashMap<>();
  private int timer;

  SimulatedFallback(
      SimulatedHosts hosts, SimPeer peer, ProtocolConfig protocol, PacketRoutes.Mode mode) {
    this.hosts = hosts;
    this.simulation = hosts.simulation();
    this.peer = peer;
    this.generation = peer.generation();
    this.staleMillis = protocol.probing().intervalMillis();
    this.routes =
        new PacketRoutes(
            mode,
            protocol.probing().intervalMillis(),
            protocol.probing().timeoutMillis(),
            new MessageCodec(),
            peer.peer()::peerAt,
            this);
  }

  @Override
  public void send(MemberAddress to, List<Encoded> parts, boolean checksummed) {
    routes.send(peer.now(), to, new PacketRoutes.Packet(parts, checksummed));
  }

  @Override
  public void received(
      MemberAddress from, Transport transport, GossipMessage message, Runnable deliver) {
    if (transport == Transport.TCP && links.containsKey(from)) {
      links.get(from).pausedUntil = 0;
    }
    routes.received(peer.now(), from, transport, message, deliver);
  }

  @Override
  public void sendDatagram(MemberAddress to, PacketRoutes.Packet packet) {
    peer.sendDatagram(to, packet.messages(), packet.checksummed());
  }

  @Override
  public void sendOnLink(MemberAddress to, PacketRoutes.Packet packet) {
    Link link = links.get(to);
    if (link == null || link.replaceable()) {
      link = new Link(to);
      links.put(to, link);
      link.dial();
    }
    byte[] datagram = peer.seal(packet.messages(), packet.checksummed());
    simulation.streamed(peer, to, datagram);
    link.offer(new Sent(datagram));
  }

  @Override
  public void wakeAfter(long millis) {
    int id = ++timer;
    after(
        millis,
        () -> {
          if (id == timer) {
            routes.due(peer.now());
          }
        });
  }

  @Override
  public void cancelWakeup() {
    timer++;
  }

  /** Runs an input of this process after a time, and after any pause. */
  private void after(long millis, Runnable input) {
    simulation.after(
        millis,
        () -> {
          if (peer.generation() == generation) {
            peer.input(input);
          }
        });
  }

  private static final class Sent {
    final byte[] datagram;
    boolean acknowledged;

    Sent(byte[] datagram) {
      this.datagram = datagram;
    }
  }

  private final class Link {
    private final MemberAddress to;

    /** The packets that wait for the handshake, or for a retransmission. */
    private final Deque<Sent> waiting = new ArrayDeque<>();

    /** Null until the handshake has ended. */
    private SimPeer server;

    private int serverGeneration;
    private boolean closed;
    private long pausedUntil;
    private long lastArrival;

    Link(MemberAddress to) {
      this.to = to;
    }

    boolean replaceable() {
      // The host of a process that has ended closes its connections.
      closed |= server != null && server.generation() != serverGeneration && connects();
      return closed && simulation.now() >= pausedUntil;
    }

    private boolean connects() {
      return hosts.connects(peer.address(), to);
    }

    private long there() {
      return hosts.delay(peer.address(), to);
    }

    private long back() {
      return hosts.delay(to, peer.address());
    }

    void dial() {
      after(CONNECT_MILLIS, () -> closed |= server == null);
      connect(Network.CONNECT_AGAIN_MILLIS);
    }

    private void connect(long pause) {
      if (closed || peer.generation() != generation) {
        return;
      }
      if (connects()) {
        simulation.after(there() + back() + there(), this::greet);
      } else {
        simulation.after(pause, () -> connect(2 * pause));
      }
    }

    /** Only the process responds to the hello, so a sidecar without one fails as a refusal does. */
    private void greet() {
      SimPeer listener = simulation.network().at(to);
      if (listener == null) {
        closed = true;
        pausedUntil = simulation.now() + RECONNECT_MILLIS;
        return;
      }
      int greeted = listener.generation();
      listener.input(
          () ->
              respond(
                  () -> {
                    server = listener;
                    serverGeneration = greeted;
                    transmit(RETRANSMIT_MILLIS);
                  }));
    }

    private void respond(Runnable arrival) {
      if (connects()) {
        after(
            back(),
            () -> {
              if (!closed) {
                arrival.run();
                routes.linkResponded(peer.now(), to);
              }
            });
      }
    }

    void offer(Sent sent) {
      if (closed) {
        return;
      }
      waiting.add(sent);
      after(
          staleMillis,
          () -> {
            waiting.remove(sent);
            closed |= !sent.acknowledged && server != null;
          });
      if (server != null && waiting.size() == 1) {
        transmit(RETRANSMIT_MILLIS);
      }
    }

    private void transmit(long pause) {
      if (closed || peer.generation() != generation) {
        return;
      }
      if (!connects()) {
        simulation.after(pause, () -> transmit(2 * pause));
        return;
      }
      while (!waiting.isEmpty()) {
        Sent sent = waiting.remove();
        lastArrival = Math.max(lastArrival, simulation.now() + there());
        simulation.after(lastArrival - simulation.now(), () -> arrive(sent));
      }
    }

    /** A paused process reads what has reached its host, however stale it is by then. */
    private void arrive(Sent sent) {
      if (!closed && connects() && server.generation() == serverGeneration) {
        server.input(
            () -> {
              server.read(peer.address(), sent.datagram, Transport.TCP);
              respond(() -> sent.acknowledged = true);
            });
      }
    }
  }
}
