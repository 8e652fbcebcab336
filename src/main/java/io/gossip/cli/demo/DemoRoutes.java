package io.gossip.cli.demo;

import io.gossip.bus.internal.HttpRoute;
import io.gossip.web.api.ExtraRoutes;
import io.gossip.web.api.PeerRoutes;
import io.gossip.web.auth.Audit;
import io.gossip.web.auth.AuditedCommands;
import io.gossip.web.http.Asset;
import io.gossip.web.http.RequestBodies;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** The demo's controls over HTTP. They are not part of the HTTP API, and may change. */
final class DemoRoutes implements ExtraRoutes {
  private static final String PATH = "/api/v1/demo";
  private static final String INDEX = "index.html";

  private final DemoCluster cluster;
  private final Viewpoint viewpoint;
  private final Asset index = markedIndex();

  DemoRoutes(DemoCluster cluster, Viewpoint viewpoint) {
    this.cluster = cluster;
    this.viewpoint = viewpoint;
  }

  /** The mark tells the page to show the controls, so no other dashboard has to ask for them. */
  private static Asset markedIndex() {
    try (InputStream in = DemoRoutes.class.getResourceAsStream("/io/gossip/web/page/" + INDEX)) {
      byte[] page = Objects.requireNonNull(in, "the build has no dashboard").readAllBytes();
      String marked =
          new String(page, StandardCharsets.UTF_8)
              .replace("</head>", "  <meta name=\"gossip-demo\" content=\"on\">\n  </head>");
      return Asset.of(INDEX, marked.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void mount(Router router, UnaryOperator<Route> asAction, Runnable peerReplaced) {
    viewpoint.onChange(peerReplaced);
    router.get("/").handler(index);
    router.get("/" + INDEX).handler(index);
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
