package io.gossip.web;

import io.gossip.bus.OptionRule;
import io.netty.util.NetUtil;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/**
 * Proxies whose word about a client is taken, by their networks. None are named by default; then
 * those on this machine are believed when they say from where somebody comes, and nothing else.
 */
final class Proxies {
  /** Addresses of so many bytes that begin with the same bits. */
  private record Network(int bytes, BigInteger address, int bits) {
    boolean has(byte[] other) {
      BigInteger differing = address.xor(new BigInteger(1, other));
      return other.length == bytes && differing.shiftRight(8 * bytes - bits).signum() == 0;
    }
  }

  private final List<Network> networks = new ArrayList<>();

  /**
   * Reads them; no name is looked up.
   *
   * @throws IllegalArgumentException if a text is neither an IP address nor a network of some
   */
  Proxies(List<String> texts) {
    for (String text : texts) {
      networks.add(network(text));
    }
  }

  private static Network network(String text) {
    String[] parts = text.strip().split("/", 2);
    byte[] address = NetUtil.createByteArrayFromIpAddressString(parts[0]);
    int longest = address == null ? 0 : 8 * address.length;
    boolean whole = parts.length == 1;
    int bits = whole ? longest : parts[1].matches("\\d{1,3}") ? Integer.parseInt(parts[1]) : -1;
    if (address == null || bits < 0 || bits > longest) {
      throw OptionRule.broken(
          "trustedProxies", "contain only IP addresses or networks such as 10.0.0.0/8", text);
    }
    return new Network(address.length, new BigInteger(1, address), bits);
  }

  /** Whether a connection from there is one of a proxy that tells from where it was asked. */
  boolean knowClients(String address) {
    return networks.isEmpty() ? Loopback.is(address) : named(address);
  }

  /** Whether it may also say who asks: only one that the options name. */
  boolean knowUsers(String address) {
    return named(address);
  }

  private boolean named(String address) {
    byte[] bytes = NetUtil.createByteArrayFromIpAddressString(address);
    return bytes != null && networks.stream().anyMatch(network -> network.has(bytes));
  }
}
