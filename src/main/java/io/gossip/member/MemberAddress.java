package io.gossip.member;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Objects;

/**
 * The immutable UDP and TCP address of a member: raw IP address bytes and a port.
 *
 * <p>The bytes are not normalized. memberlist compares them as they are, so it treats the 4-byte
 * and 16-byte forms of an IPv4 address as a conflict (memberlist §16.2). {@link #host} normalizes
 * them for connecting and display.
 */
public final class MemberAddress {
  private static final int IPV4_BYTES = 4;
  private static final int IPV6_BYTES = 16;

  /** An IPv4 address: a view of thousands of members holds as many of these. */
  private final int ipv4;

  /** Any other; {@code null} for IPv4. */
  private final Bytes other;

  private final int port;

  /**
   * Creates an address from raw bytes.
   *
   * @param ip 4 or 16 bytes; other lengths are preserved but are not {@link #dialable}
   * @param port 0 to 65,535; in old messages, 0 stands for the receiver's own port
   * @throws IllegalArgumentException if the port is out of range
   */
  public MemberAddress(Bytes ip, int port) {
    if (port < 0 || port > 65_535) {
      throw new IllegalArgumentException("port must be between 0 and 65535, was " + port);
    }
    boolean small = ip.length() == IPV4_BYTES;
    this.ipv4 = small ? ip.at(0) << 24 | ip.at(1) << 16 | ip.at(2) << 8 | ip.at(3) : 0;
    this.other = small ? null : ip;
    this.port = port;
  }

  private MemberAddress(int ipv4, int port) {
    this.ipv4 = ipv4;
    this.other = null;
    this.port = port;
  }

  /** Returns the IP address bytes as received. */
  public Bytes ip() {
    if (other != null) {
      return other;
    }
    byte[] ip = {(byte) (ipv4 >> 24), (byte) (ipv4 >> 16), (byte) (ipv4 >> 8), (byte) ipv4};
    return Bytes.wrap(ip);
  }

  public int port() {
    return port;
  }

  /** Creates an address from an {@link InetAddress} and a port. */
  public static MemberAddress of(InetAddress address, int port) {
    return new MemberAddress(Bytes.wrap(address.getAddress()), port);
  }

  /**
   * Parses an address such as {@code 127.0.0.1:7946} or {@code [::1]:7946}, without a DNS lookup.
   *
   * @throws IllegalArgumentException if the host is not an IP address or the port is invalid
   */
  public static MemberAddress parse(String text) {
    return of(HostAndPort.parse(text, -1));
  }

  /**
   * Creates an address from a host and port, without a DNS lookup.
   *
   * @throws IllegalArgumentException if the host is not an IP address
   */
  public static MemberAddress of(HostAndPort parts) {
    long plain = plain(parts.host());
    if (plain >= 0) {
      return new MemberAddress((int) plain, parts.port());
    }
    if (!parts.literal()) {
      throw new IllegalArgumentException("not an IP address: " + parts.host());
    }
    try {
      return of(InetAddress.getByName(parts.host()), parts.port());
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("not an IP address: " + parts.host(), e);
    }
  }

  /** The usual case, as each packet comes from one: an IPv4 address in full; else below 0. */
  private static long plain(String host) {
    long ip = 0;
    int dots = 0;
    int digits = 0;
    int number = 0;
    for (int i = 0; i < host.length(); i++) {
      char c = host.charAt(i);
      if (c >= '0' && c <= '9') {
        number = number * 10 + c - '0';
        digits++;
      } else if (c == '.' && digits > 0) {
        ip = ip << 8 | number;
        dots++;
        digits = 0;
        number = 0;
      } else {
        return -1;
      }
      if (number > 255 || digits > 3 || dots > 3) {
        return -1;
      }
    }
    return dots == 3 && digits > 0 ? ip << 8 | number : -1;
  }

  /** Returns whether packets can be sent to this address. */
  public boolean dialable() {
    return (other == null || other.length() == IPV6_BYTES) && port > 0;
  }

  /**
   * Returns this address in its shortest form. A 16-byte IPv4 address, as sent by programs bound to
   * 0.0.0.0, is converted to 4 bytes.
   */
  public MemberAddress folded() {
    if (other == null || other.length() != IPV6_BYTES || !mapped(other)) {
      return this;
    }
    return new MemberAddress(other.slice(12, 4), port);
  }

  /** Returns whether both addresses refer to the same socket, regardless of their form. */
  public boolean samePlace(MemberAddress there) {
    return port == there.port && folded().equals(there.folded());
  }

  private static boolean mapped(Bytes ip) {
    for (int i = 0; i < 10; i++) {
      if (ip.at(i) != 0) {
        return false;
      }
    }
    return ip.at(10) == 0xff && ip.at(11) == 0xff;
  }

  /** Returns the IP address as a string. A 16-byte IPv4 address is shown in dotted form. */
  public String host() {
    if (other == null) {
      return (ipv4 >>> 24)
          + "."
          + (ipv4 >>> 16 & 0xff)
          + "."
          + (ipv4 >>> 8 & 0xff)
          + "."
          + (ipv4 & 0xff);
    }
    if (other.length() != IPV6_BYTES) {
      return other.hex();
    }
    return mapped(other) ? folded().host() : Ipv6Text.of(other);
  }

  @Override
  public boolean equals(Object object) {
    return object instanceof MemberAddress address
        && ipv4 == address.ipv4
        && port == address.port
        && Objects.equals(other, address.other);
  }

  @Override
  public int hashCode() {
    int ip = other == null ? ipv4 : other.hashCode();
    return (ip * 31 + port) * 0x9e3779b1;
  }

  /** Returns {@code host:port}, with an IPv6 host in brackets. */
  @Override
  public String toString() {
    return HostAndPort.inUrl(host()) + ":" + port;
  }
}
