package io.gossip.web.http;

import io.gossip.config.input.Loopback;
import io.gossip.config.input.OptionRule;
import io.netty.util.NetUtil;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/**
 * The networks of trusted reverse proxies. If none are configured, loopback proxies are trusted to
 * report the client address, but not the user.
 */
public final class TrustedProxies {
  /** A network in CIDR form; {@code bytes} is the address length. */
  private record Network(int bytes, BigInteger address, int bits) {
    boolean has(byte[] other) {
      BigInteger differing = address.xor(new BigInteger(1, other));
      return other.length == bytes && differing.shiftRight(8 * bytes - bits).signum() == 0;
    }
  }

  private final List<Network> networks = new ArrayList<>();

  /**
   * Parses addresses and networks without a DNS lookup.
   *
   * @throws IllegalArgumentException if an entry is neither an IP address nor a network
   */
  public TrustedProxies(List<String> texts) {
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

  /** Whether a proxy at this address is trusted to report the client's address. */
  boolean knowClients(String address) {
    return networks.isEmpty() ? Loopback.is(address) : named(address);
  }

  /** Whether it is also trusted to report the user, which needs an explicit entry. */
  public boolean knowUsers(String address) {
    return named(address);
  }

  private boolean named(String address) {
    byte[] bytes = NetUtil.createByteArrayFromIpAddressString(address);
    return bytes != null && networks.stream().anyMatch(network -> network.has(bytes));
  }
}
