package io.gossip.node.transport;

import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Chooses the address that others are told when this host listens on all of its addresses. */
public final class AdvertisedAddress {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.node.GossipNode");

  /** Addresses for documentation (RFC 5737, RFC 3849): only the default route leads there. */
  private static final List<String> ELSEWHERE = List.of("192.0.2.1", "2001:db8::1");

  /** Networks within a host, for its containers and virtual machines. */
  private static final Pattern INNER =
      Pattern.compile("(docker|br-|veth|virbr|vmnet|vboxnet|podman|cni|lxc|lxdbr|flannel|cali).*");

  private AdvertisedAddress() {}

  /** An address of an interface. */
  record Candidate(String networkInterface, InetAddress address) {}

  /**
   * The address to advertise for a socket bound here. Reads the host's interfaces, so call it where
   * blocking is allowed.
   */
  public static InetAddress of(InetAddress bound) throws SocketException {
    if (!bound.isAnyLocalAddress()) {
      return bound;
    }
    Optional<Candidate> best = best(candidates(), bound instanceof Inet4Address, routed());
    if (best.isEmpty()) {
      LOG.warn(
          "No address other than loopback was found, so only members on this host can"
              + " reach this peer; set advertiseHost to advertise another address");
      return InetAddress.getLoopbackAddress();
    }
    LOG.debug(
        "Advertising {} of interface {}",
        best.get().address().getHostAddress(),
        best.get().networkInterface());
    return best.get().address();
  }

  /**
   * One of the interface that leads to other hosts, as memberlist does, and none of a network
   * within this host if there is another. Among equals a private address, then an IPv4 address,
   * then the host's own order.
   *
   * @param routed addresses from which packets leave by the default routes; empty if there is none
   */
  static Optional<Candidate> best(
      List<Candidate> candidates, boolean ipv4Only, List<InetAddress> routed) {
    List<String> outward =
        candidates.stream()
            .filter(c -> routed.contains(c.address()))
            .map(Candidate::networkInterface)
            .toList();
    return candidates.stream()
        .filter(c -> !ipv4Only || c.address() instanceof Inet4Address)
        .filter(c -> !c.address().isLoopbackAddress() && !c.address().isLinkLocalAddress())
        .min(
            Comparator.comparing((Candidate c) -> !outward.contains(c.networkInterface()))
                .thenComparing(c -> INNER.matcher(c.networkInterface()).matches())
                .thenComparing(c -> !isPrivate(c.address()))
                .thenComparing(c -> !(c.address() instanceof Inet4Address)));
  }

  /** Of a network that is not the Internet (RFC 1918, RFC 6598, RFC 4193). */
  static boolean isPrivate(InetAddress address) {
    byte[] bytes = address.getAddress();
    return bytes.length == 4
        ? address.isSiteLocalAddress() || (bytes[0] == 100 && (bytes[1] & 0xc0) == 0x40)
        : (bytes[0] & 0xfe) == 0xfc;
  }

  /** Connecting a datagram socket chooses the route and sends nothing. */
  private static List<InetAddress> routed() {
    return ELSEWHERE.stream().flatMap(to -> source(to).stream()).toList();
  }

  private static Optional<InetAddress> source(String to) {
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(new InetSocketAddress(to, 9));
      return Optional.of(socket.getLocalAddress()).filter(from -> !from.isAnyLocalAddress());
    } catch (SocketException | UncheckedIOException none) {
      return Optional.empty();
    }
  }

  private static List<Candidate> candidates() throws SocketException {
    return NetworkInterface.networkInterfaces()
        .filter(AdvertisedAddress::up)
        .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
        .flatMap(
            network ->
                network.inetAddresses().map(address -> new Candidate(network.getName(), address)))
        .toList();
  }

  private static boolean up(NetworkInterface network) {
    try {
      return network.isUp();
    } catch (SocketException gone) {
      return false;
    }
  }
}
