package io.gossip.web.http;

import io.netty.util.NetUtil;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;

/** Where a request comes from: what guesses, streams and the log are counted by. */
public final class Source {
  private static final int IPV6_BYTES = 16;
  private static final int NETWORK_BYTES = 8;
  private static final int LONGEST = 64;

  private final TrustedProxies proxies;

  public Source(TrustedProxies proxies) {
    this.proxies = proxies;
  }

  /** The {@link #address}; of IPv6 the network of 64 bits, which one person usually has. */
  public String of(HttpServerRequest request) {
    return network(address(request));
  }

  /**
   * The address that the connection comes from, or what a proxy says of it that is believed: the
   * last one in the chain that is no such proxy itself, as those before it may be made up.
   */
  public String address(HttpServerRequest request) {
    String address = remoteAddress(request);
    List<String> headers = request.headers().getAll("x-forwarded-for");
    if (headers.isEmpty() || !proxies.knowClients(address)) {
      return address;
    }
    String[] chain = String.join(",", headers).split(",", -1);
    for (int i = chain.length - 1; i >= 0; i--) {
      address = chain[i].strip();
      if (!proxies.knowClients(withoutPort(address))) {
        break;
      }
    }
    return address.length() > LONGEST ? address.substring(0, LONGEST) : address;
  }

  /**
   * The IP address of the connection; empty for a domain socket. The request's own remote address
   * is not used: a router with {@code allowForward} takes it from headers that any client can send.
   */
  public static String remoteAddress(HttpServerRequest request) {
    SocketAddress remote = request.connection().remoteAddress();
    return remote == null || remote.hostAddress() == null ? "" : remote.hostAddress();
  }

  /** The {@code Host} header, or the authority of an HTTP/2 request; empty if both are missing. */
  public static String host(HttpServerRequest request) {
    String header = request.getHeader("host");
    return header != null ? header : Objects.toString(request.authority(), "");
  }

  /** Never looks a name up: who can write the header must not make this peer ask anybody. */
  static String network(String address) {
    String bare = withoutPort(String.valueOf(address));
    byte[] bytes = NetUtil.createByteArrayFromIpAddressString(bare);
    return bytes != null && bytes.length == IPV6_BYTES
        ? HexFormat.of().formatHex(Arrays.copyOf(bytes, NETWORK_BYTES))
        : bare;
  }

  /** Some proxies name the port too, which is another for each connection. */
  private static String withoutPort(String address) {
    if (address.startsWith("[")) {
      int end = address.indexOf(']');
      return end < 0 ? address : address.substring(1, end);
    }
    int colon = address.indexOf(':');
    return colon >= 0 && colon == address.lastIndexOf(':') ? address.substring(0, colon) : address;
  }
}
