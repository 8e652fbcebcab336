package io.gossip.node.transport;

import io.gossip.node.transport.HostAddresses.Assigned;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the address that a peer advertises when it listens on all interfaces, and decides when to
 * choose again. An address is replaced only by one of a higher rank or, once it is gone, of the
 * same rank. So a second network that comes and goes never moves the peer back and forth. Whether
 * an address is floating is only a guess, so that orders the candidates but never causes a move.
 */
final class AddressChoice {
  /** How long an interface may take to renew its address before another interface is used. */
  static final long RENEWAL_MILLIS = 10_000;

  /** Networks within a host, for its containers and virtual machines. */
  private static final Pattern INTERNAL =
      Pattern.compile("(docker|br-|veth|virbr|vmnet|vboxnet|podman|cni|lxc|lxdbr|flannel|cali).*");

  /** IP versions. */
  enum Family {
    IPV4,
    IPV6,
    BOTH;

    static Family of(InetAddress address) {
      return address instanceof Inet4Address ? IPV4 : IPV6;
    }

    boolean includes(InetAddress address) {
      return this == BOTH || this == of(address);
    }
  }

  private record Candidate(
      String networkInterface,
      InetAddress address,
      boolean defaultRoute,
      boolean source,
      boolean extra,
      boolean leased) {
    /** Clouds give a host its own IPv4 address without a subnet, and route from it. */
    boolean floating() {
      return extra && !(source && address instanceof Inet4Address);
    }

    boolean internal() {
      return !defaultRoute && INTERNAL.matcher(networkInterface).matches();
    }

    int rank(Family preferred) {
      return (internal() ? 0 : 2) + (preferred.includes(address) ? 1 : 0);
    }
  }

  private final Family served;
  private @Nullable Candidate chosen;
  private long lastSeen;

  /** The address that members reach in place of the best candidate. It outranks all others. */
  private @Nullable InetAddress reached;

  AddressChoice(Family served) {
    this.served = served;
  }

  /**
   * Returns the address to advertise from now on. That is loopback until the host has had another
   * address, and the previous choice if it is gone and nothing can replace it.
   */
  InetAddress choose(long now, HostAddresses host, Family preferred) {
    for (Candidate each : reached == null ? List.<Candidate>of() : candidates(host)) {
      if (each.address().equals(reached)) {
        chosen = each;
        lastSeen = now;
        return each.address();
      }
    }
    Candidate current = chosen;
    boolean kept = current != null && host.has(current.address());
    if (kept) {
      lastSeen = now;
    }
    Predicate<Candidate> replaces =
        other ->
            current == null
                || other.rank(preferred) > current.rank(preferred)
                || (!kept
                    && other.rank(preferred) == current.rank(preferred)
                    && (other.networkInterface().equals(current.networkInterface())
                        || now - lastSeen >= RENEWAL_MILLIS));
    Candidate next = candidates(host).stream().filter(replaces).min(order(preferred)).orElse(null);
    if (next != null) {
      chosen = next;
      reached = null;
      lastSeen = now;
    }
    return chosen == null ? InetAddress.getLoopbackAddress() : chosen.address();
  }

  /** Makes this the choice for as long as the host has it. */
  void prefer(InetAddress address) {
    reached = address;
  }

  /** Notes that the host still has the chosen address. */
  void seen(long now) {
    lastSeen = now;
  }

  /** Whether a new address could replace the choice although the host still has it. */
  boolean provisional(Family preferred) {
    Candidate current = chosen;
    return current == null || current.internal() || !preferred.includes(current.address());
  }

  /** Equal candidates keep the host's order, in which a primary address comes first. */
  private static Comparator<Candidate> order(Family preferred) {
    return Comparator.comparingInt((Candidate each) -> -each.rank(preferred))
        .thenComparing(each -> !each.defaultRoute())
        .thenComparing(Candidate::floating)
        .thenComparing(each -> !isPrivate(each.address()))
        .thenComparing(each -> Family.of(each.address()))
        .thenComparing(each -> !each.leased())
        .thenComparing(each -> !each.source());
  }

  private List<Candidate> candidates(HostAddresses host) {
    List<String> outward =
        host.assigned().stream()
            .filter(each -> host.routed().contains(each.address()))
            .map(Assigned::networkInterface)
            .toList();
    return host.assigned().stream()
        .filter(each -> each.up() && served.includes(each.address()) && routable(each.address()))
        .map(
            each ->
                new Candidate(
                    each.networkInterface(),
                    each.address(),
                    outward.contains(each.networkInterface()),
                    host.routed().contains(each.address()),
                    each.extra(),
                    each.leased()))
        .toList();
  }

  /** 192.0.0.0/29 is the local end of an IPv4 translator on an IPv6-only host (RFC 7335). */
  private static boolean routable(InetAddress address) {
    byte[] ip = address.getAddress();
    boolean translator =
        ip.length == 4 && ip[0] == (byte) 192 && ip[1] == 0 && ip[2] == 0 && (ip[3] & 0xf8) == 0;
    return !address.isLoopbackAddress() && !address.isLinkLocalAddress() && !translator;
  }

  /** Whether it belongs to a private network (RFC 1918, RFC 6598, RFC 4193). */
  static boolean isPrivate(InetAddress address) {
    byte[] bytes = address.getAddress();
    return bytes.length == 4
        ? address.isSiteLocalAddress() || (bytes[0] == 100 && (bytes[1] & 0xc0) == 0x40)
        : (bytes[0] & 0xfe) == 0xfc;
  }
}
