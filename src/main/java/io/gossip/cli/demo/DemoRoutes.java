package io.gossip.cli.demo;

import io.gossip.bus.internal.HttpRoute;
import io.gossip.web.api.ExtraRoutes;
import io.gossip.web.api.PeerRoutes;
import io.gossip.web.auth.Audit;
import io.gossip.web.auth.AuditedCommands;
import io.gossip.web.http.RequestBodies;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.function.UnaryOperator;

/** The demo's controls over HTTP. They are not part of the HTTP API, and may change. */
final class DemoRoutes implements ExtraRoutes {
  private static final String PATH = "/api/v1/demo";

  private final DemoCluster cluster;
  private final Viewpoint viewpoint;

  DemoRoutes(DemoCluster cluster, Viewpoint viewpoint) {
    this.cluster = cluster;
    this.viewpoint = viewpoint;
  }

  @Override
  public void mount(
      Router router, UnaryOperator<Route> asAction, Runnable peerReplaced, String ownerToken) {
    viewpoint.onChange(peerReplaced);
    router.get(PATH).handler(rc -> PeerRoutes.answer(rc, Future.succeededFuture(cluster.toJson())));
    for (Action action : Action.values()) {
      asAction
          .apply(router.post(PATH + "/" + action.text()))
          .handler(RequestBodies.upTo(HttpRoute.MAX_BODY_BYTES))
          .handler(
              rc ->
                  PeerRoutes.answer(
                      rc, AuditedCommands.run(rc, (any, body) -> act(rc, action, body))));
    }
  }

  private Future<JsonObject> act(RoutingContext rc, Action action, JsonObject body) {
    Audit.target(rc, cluster.act(action, body.getValue("peer")));
    return Future.succeededFuture(cluster.toJson());
  }
}
