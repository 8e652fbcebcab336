package io.gossip.web.auth;

import io.gossip.web.http.Problem;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.SecurityPolicyHandler;

/**
 * Enforces a loopback {@code host} for a mounted dashboard. The application may listen on any
 * address, and a proxy in front of it forwards the dashboard's path along with all others.
 */
public final class LocalClientGuard implements SecurityPolicyHandler {
  private static final int FORBIDDEN = 403;

  @Override
  public void handle(RoutingContext rc) {
    HttpServerRequest request = rc.request();
    if (ActionGuard.fromLoopback(request) && !ActionGuard.looksLikeNginx(request)) {
      rc.next();
    } else {
      Problem.send(
          rc,
          FORBIDDEN,
          "This dashboard accepts only direct connections from its own machine. To serve other"
              + " clients, set the option host to 0.0.0.0 and actions to token.");
    }
  }
}
