package io.gossip.node.transport;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.gossip.member.MemberAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The IP addresses of this host at one moment.
 *
 * @param assigned in the order of the interfaces, including those that are down; an interface's
 *     primary IPv4 address precedes its others
 * @param routed the source addresses of the default routes
 */
record HostAddresses(List<Assigned> assigned, List<InetAddress> routed) {
  /** Addresses for documentation (RFC 5737, RFC 3849): only the default route leads there. */
  private static final List<String> ELSEWHERE = List.of("192.0.2.1", "2001:db8::1");

  /** IFA_F_TEMPORARY and IFA_F_DEPRECATED in Linux. */
  private static final int SHORT_LIVED = 0x01 | 0x20;

  /** IFA_F_PERMANENT in Linux: the address has no expiry. */
  private static final int PERMANENT = 0x80;

  /**
   * An address of an interface.
   *
   * @param extra whether it looks like a floating or short-lived address: it has no subnet and no
   *     lease, or is a temporary or deprecated IPv6 address
   * @param leased whether it has no subnet and expires, which is how DHCPv6 assigns a host's own
   *     address (RFC 5942)
   */
  record Assigned(
      String networkInterface, InetAddress address, boolean up, boolean extra, boolean leased) {}

  /** The address from which this host sends to a member, which may run on this host. */
  record Route(MemberAddress to, InetAddress source, boolean onThisHost) {}

  /** Leaves out loopback, and the addresses that have no route. Blocks. */
  static List<Route> routes(List<MemberAddress> addresses) throws UnknownHostException {
    List<Route> routes = new ArrayList<>();
    for (MemberAddress to : addresses) {
      InetAddress ip = InetAddress.getByAddress(to.ip().toArray());
      source(to.host())
          .filter(source -> !source.isLoopbackAddress() && !source.isLinkLocalAddress())
          .ifPresent(source -> routes.add(new Route(to, source, usable(ip))));
    }
    return routes;
  }

  /** Asks the operating system, so call it where blocking is allowed. */
  static HostAddresses read() throws SocketException {
    List<Assigned> assigned = new ArrayList<>();
    Map<String, Integer> ipv6Flags = ipv6Flags();
    for (NetworkInterface network :
        NetworkInterface.networkInterfaces()
            .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
            .toList()) {
      boolean up = up(network);
      Set<InetAddress> withoutSubnet = new HashSet<>();
      for (InterfaceAddress each : network.getInterfaceAddresses()) {
        if (each.getNetworkPrefixLength() == 8 * each.getAddress().getAddress().length) {
          withoutSubnet.add(each.getAddress());
        }
      }
      List<InetAddress> addresses = Collections.list(network.getInetAddresses());
      if (!System.getProperty("os.name").startsWith("Windows")) {
        Collections.reverse(addresses); // The JDK lists them in the reverse of the kernel's order.
      }
      for (InetAddress ip : addresses) {
        int flags = ipv6Flags.getOrDefault(HexFormat.of().formatHex(ip.getAddress()), PERMANENT);
        assigned.add(classify(network.getName(), ip, up, !withoutSubnet.contains(ip), flags));
      }
    }
    return new HostAddresses(assigned, readRouted());
  }

  static Assigned classify(String network, InetAddress ip, boolean up, boolean subnet, int flags) {
    boolean leased = !subnet && (flags & PERMANENT) == 0;
    boolean extra = (!subnet && !leased) || (flags & SHORT_LIVED) != 0;
    return new Assigned(network, ip, up, extra, leased);
  }

  /** The source addresses of the default routes. The cost does not grow with the interfaces. */
  static List<InetAddress> readRouted() {
    return ELSEWHERE.stream().flatMap(to -> source(to).stream()).toList();
  }

  /**
   * Whether the host can send from this address; nothing is sent. The cost does not grow with the
   * interfaces. Binding alone would succeed for any address under {@code ip_nonlocal_bind}.
   */
  static boolean usable(InetAddress address) {
    try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress(address, 0))) {
      socket.connect(new InetSocketAddress(address, 9));
      return true;
    } catch (SocketException | UncheckedIOException gone) {
      return false;
    }
  }

  /** The JDK does not report the flags of an IPv6 address. Empty except on Linux. */
  private static Map<String, Integer> ipv6Flags() {
    try {
      return ipv6Flags(Files.readAllLines(Path.of("/proc/net/if_inet6"), ISO_8859_1));
    } catch (IOException notLinux) {
      return Map.of();
    }
  }

  /** Each line has the address, interface index, prefix length, scope and flags, in hexadecimal. */
  static Map<String, Integer> ipv6Flags(List<String> table) {
    return table.stream()
        .map(line -> line.split(" +", -1))
        .filter(fields -> fields.length > 4)
        .collect(
            Collectors.toMap(
                fields -> fields[0],
                fields -> Integer.parseUnsignedInt(fields[4], 16),
                (one, other) -> one | other));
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
