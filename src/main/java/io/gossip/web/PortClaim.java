package io.gossip.web;

import io.gossip.isolation.Workers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.HostAndPort;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.shareddata.LocalMap;
import java.net.BindException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/**
 * Reserves a port for one dashboard. Vert.x lets servers with the same host and port share a socket
 * and distributes connections among them. A dashboard must share with neither another dashboard nor
 * an application's server.
 */
final class PortClaim {
  private static final String PORTS = "gossip.web.ports";

  private final LocalMap<String, String> claimed;
  private final String host;
  private String address;

  private PortClaim(LocalMap<String, String> claimed, String host, int port) {
    this.claimed = claimed;
    this.host = host;
    this.address = address(host, port);
  }

  private static String address(String host, int port) {
    return HostAndPort.create(host, port).toString();
  }

  /** Fails with a {@link BindException} if another dashboard of this Vert.x listens there. */
  static Future<PortClaim> of(Vertx vertx, WebOptions options) {
    LocalMap<String, String> claimed = vertx.sharedData().getLocalMap(PORTS);
    PortClaim claim = new PortClaim(claimed, options.getHost(), options.getPort());
    String peer =
        options.getPort() == 0 ? null : claimed.putIfAbsent(claim.address, options.getAddress());
    if (peer == null) {
      return Future.succeededFuture(claim);
    }
    return Future.failedFuture(
        new BindException(
            peer.equals(options.getAddress())
                ? "WebVerticle is already deployed on "
                    + claim.address
                    + " for the peer "
                    + peer
                    + ": deploy it once, with one instance"
                : "the dashboard of the peer "
                    + peer
                    + " already listens on "
                    + claim.address
                    + " in this Vert.x instance; set a different port"));
  }

  /** Whether a dashboard with its own port serves the peer at this event bus address. */
  static boolean exists(Vertx vertx, String peer) {
    return vertx.sharedData().getLocalMap(PORTS).containsValue(peer);
  }

  /**
   * The address to bind, under a host name that no other server uses. Vert.x shares servers by host
   * name but binds the IP address, so the operating system rejects whichever server starts second.
   */
  Future<SocketAddress> exclusiveAddress(Vertx vertx, int port) {
    return Workers.DNS.run(
        vertx,
        () -> {
          InetAddress ip = InetAddress.getByName(host);
          String name = "gossip-dashboard." + host.replaceAll("[^\\w.]", "-");
          InetAddress named =
              ip instanceof Inet6Address v6 && v6.getScopeId() != 0
                  ? Inet6Address.getByAddress(name, ip.getAddress(), v6.getScopeId())
                  : InetAddress.getByAddress(name, ip.getAddress());
          return SocketAddress.inetSocketAddress(new InetSocketAddress(named, port));
        });
  }

  /** The system has chosen this port. */
  void found(int port, String peer) {
    address = address(host, port);
    claimed.put(address, peer);
  }

  void release() {
    claimed.remove(address);
  }

  /** Native transports throw a plain {@code IOException} that names the system call. */
  static boolean isBindFailure(Throwable problem) {
    return problem instanceof BindException
        || String.valueOf(problem.getMessage()).startsWith("bind(");
  }

  /** Names the port and the option, which a system's "Address already in use" does not. */
  Throwable explained(Throwable problem) {
    if (!isBindFailure(problem)) {
      return problem;
    }
    BindException named =
        new BindException(
            "the dashboard cannot listen on "
                + address
                + " ("
                + problem.getMessage()
                + "); set a different port or host. To share an application's port, mount"
                + " GossipDashboard in its Router");
    named.initCause(problem);
    return named;
  }
}
