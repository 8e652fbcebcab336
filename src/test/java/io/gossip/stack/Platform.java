package io.gossip.stack;

import io.gossip.core.peer.PacketRoutes;
import java.util.List;
import java.util.Random;

/**
 * The network and the clocks of a deployment. They are not faults, so they excuse nothing but
 * {@link Groups#onlyClocksRelate}.
 *
 * @param sidecars whether a proxy accepts every TCP connection, even for a process that has ended
 * @param wrongClocks whether wall clocks are up to two hours wrong, and step
 */
record Platform(Udp udp, boolean sidecars, boolean wrongClocks) {
  static final Platform PLAIN = new Platform(Udp.WORKS, false);

  enum Udp {
    WORKS,
    /** No datagram ever arrives, and the peers must find that out. */
    DROPPED,
    /** No datagram ever arrives, and the peers are configured for TCP. */
    FORBIDDEN,
    /** Throughout the run, datagrams are dropped and restored. See {@link UdpOutages}. */
    OUTAGES
  }

  Platform(Udp udp, boolean sidecars) {
    this(udp, sidecars, false);
  }

  static Platform draw(Random random) {
    Platform network = drawNetwork(random);
    return new Platform(network.udp, network.sidecars, random.nextInt(3) == 0);
  }

  private static Platform drawNetwork(Random random) {
    if (random.nextInt(3) > 0) {
      return PLAIN;
    }
    Udp udp =
        Setup.pick(
            random, List.of(Udp.WORKS, Udp.DROPPED, Udp.FORBIDDEN, Udp.OUTAGES, Udp.OUTAGES));
    return new Platform(udp, udp == Udp.WORKS || random.nextInt(3) == 0);
  }

  /** The plain network runs as between peers that have no fallback, such as older releases. */
  PacketRoutes.Mode mode() {
    if (udp == Udp.WORKS && !sidecars) {
      return PacketRoutes.Mode.NEVER;
    }
    return udp == Udp.FORBIDDEN ? PacketRoutes.Mode.ALWAYS : PacketRoutes.Mode.AS_NEEDED;
  }

  /** Sets up the network before the first process starts. */
  void install(Cluster cluster, Random random) {
    if (!equals(PLAIN)) {
      cluster.journal.note(toString());
    }
    if (sidecars) {
      cluster.hosts.addSidecars();
    }
    if (udp == Udp.OUTAGES) {
      new UdpOutages(cluster, random).planNext();
    } else if (udp != Udp.WORKS) {
      cluster.network.dropUdp((from, to) -> true);
    }
  }
}
