package io.gossip.node.transport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The IP addresses of this host at one moment.
 *
 * @param assigned in the order of the interfaces, including those that are down
 * @param routed the source addresses of the default routes
 */
record HostAddresses(List<Assigned> assigned, List<InetAddress> routed) {
  /** Addresses for documentation (RFC 5737, RFC 3849): only the default route leads there. */
  private static final List<String> ELSEWHERE = List.of("192.0.2.1", "2001:db8::1");

  /** An address of an interface. */
  record Assigned(String networkInterface, InetAddress address, boolean up) {}

  /** Asks the operating system, so call it where blocking is allowed. */
  static HostAddresses read() throws SocketException {
    List<Assigned> assigned = new ArrayList<>();
    for (NetworkInterface network :
        NetworkInterface.networkInterfaces()
            .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
            .toList()) {
      boolean up = up(network);
      network.inetAddresses().forEach(ip -> assigned.add(new Assigned(network.getName(), ip, up)));
    }
    return new HostAddresses(
        assigned, ELSEWHERE.stream().flatMap(to -> source(to).stream()).toList());
  }

  boolean has(InetAddress address) {
    return assigned.stream().anyMatch(each -> each.address().equals(address));
  }

  /** False if the kernel or {@code java.net.preferIPv4Stack} has disabled IPv6. */
  static boolean ipv6Available() throws IOException {
    try {
      SocketChannel.open(StandardProtocolFamily.INET6).close();
      return true;
    } catch (UnsupportedOperationException disabled) {
      return false;
    }
  }

  /** Connecting a datagram socket chooses the route and sends nothing. */
  private static Optional<InetAddress> source(String to) {
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(new InetSocketAddress(to, 9));
      return Optional.of(socket.getLocalAddress()).filter(from -> !from.isAnyLocalAddress());
    } catch (SocketException | UncheckedIOException none) {
      return Optional.empty();
    }
  }

  private static boolean up(NetworkInterface network) {
    try {
      return network.isUp();
    } catch (SocketException gone) {
      return false;
    }
  }
}
