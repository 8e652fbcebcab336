package io.gossip.web.auth;

import io.gossip.config.input.Loopback;
import io.gossip.web.WebOptions;
import io.gossip.web.http.Problem;
import io.gossip.web.http.Source;
import io.netty.util.NetUtil;
import io.vertx.core.net.HostAndPort;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.SecurityPolicyHandler;
import java.util.List;

/**
 * Against DNS rebinding: a foreign page whose name suddenly means our address still sends that name
 * as Host. So a server that listens on loopback answers to names of loopback only, and others to
 * the names that the option {@code allowedHosts} adds. An address cannot be rebound.
 */
public final class HostGuard implements SecurityPolicyHandler {
  private static final int MISDIRECTED = 421;

  private final boolean loopbackOnly;
  private final List<String> allowed;

  /** The option {@code host} does not say where the server of a mounted dashboard listens. */
  public HostGuard(WebOptions options, boolean mounted) {
    this.loopbackOnly = !mounted && Loopback.is(options.getHost());
    this.allowed = options.getAllowedHosts();
  }

  @Override
  public void handle(RoutingContext rc) {
    String host = Source.host(rc.request());
    String forwarded = rc.request().getHeader("x-forwarded-host");
    // Browsers always send a Host. The health checks of HAProxy do not.
    if (!host.isEmpty() && !answersTo(withoutPort(host))) {
      refuse(rc, "Host", host);
    } else if (!allowed.isEmpty() && forwarded != null && !answersTo(withoutPort(forwarded))) {
      refuse(rc, "X-Forwarded-Host", forwarded);
    } else {
      rc.next();
    }
  }

  private boolean answersTo(String host) {
    if (Loopback.is(host) || allowed.stream().anyMatch(host::equalsIgnoreCase)) {
      return true;
    }
    return !loopbackOnly && (allowed.isEmpty() || NetUtil.isValidIpV4Address(host) || isV6(host));
  }

  private static boolean isV6(String host) {
    return NetUtil.isValidIpV6Address(host);
  }

  private static String withoutPort(String authority) {
    HostAndPort parsed = authority.isEmpty() ? null : HostAndPort.parseAuthority(authority, -1);
    return parsed == null ? "" : parsed.host();
  }

  private void refuse(RoutingContext rc, String header, String was) {
    String address = loopbackOnly ? "a loopback address" : "an IP address";
    Problem.send(
        rc,
        MISDIRECTED,
        header
            + " must be localhost, "
            + address
            + " or a name in the web option allowedHosts, was "
            + was);
  }
}
