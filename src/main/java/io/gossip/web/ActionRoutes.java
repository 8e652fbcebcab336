package io.gossip.web;

import io.gossip.bus.FailureCode;
import io.gossip.bus.JsonText;
import io.gossip.bus.TextFile;
import io.gossip.bus.internal.HttpRoute;
import io.gossip.bus.internal.Operation;
import io.gossip.web.api.PeerRequests;
import io.gossip.web.api.PeerRoutes;
import io.gossip.web.http.RequestBodies;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.function.BiFunction;

/** What changes something. */
final class ActionRoutes {
  private final PeerRequests peer;
  private final ActionGuard guard;

  ActionRoutes(PeerRequests peer, ActionGuard guard) {
    this.peer = peer;
    this.guard = guard;
  }

  void mount(Router router, String api) {
    for (Operation operation : Operation.values()) {
      if (operation.hasRoute() && operation.route().access() != HttpRoute.Access.READER) {
        HttpRoute http = operation.route();
        Route route = router.post(api + "/" + http.path());
        (http.access() == HttpRoute.Access.OPERATOR
                ? guard.guard(route)
                : guard.guardForOwner(route))
            .handler(RequestBodies.upTo(http.maxBodyBytes()))
            .handler(handler(operation));
      }
    }
    // Whoever reads the keys can read the traffic, and join.
    guard
        .guardReading(router.get(api + "/keys"))
        .handler(
            rc ->
                PeerRoutes.answer(
                    rc, peer.forward(Operation.KEYS, new JsonObject().put("op", "list"))));
  }

  private Handler<RoutingContext> handler(Operation operation) {
    return switch (operation) {
      case QUERY -> new QueryRoute(peer);
      case SNAPSHOT -> new SnapshotRoute(peer);
      default -> rc -> forward(rc, operation);
    };
  }

  private void forward(RoutingContext rc, Operation operation) {
    PeerRoutes.answer(
        rc,
        act(
            rc,
            (asked, body) -> {
              JsonObject request = PeerRoutes.withParameters(body, rc, operation.route());
              if (!operation.route().queryParameters().isEmpty()) {
                Audit.about(rc, request);
              }
              return peer.forward(operation, request);
            }));
  }

  private static JsonObject body(RoutingContext rc) {
    Buffer sent = RequestBodies.of(rc);
    if (sent.length() == 0) {
      return new JsonObject();
    }
    try {
      JsonObject body = JsonText.object(TextFile.decode(sent.getBytes()));
      Audit.about(rc, body);
      return body;
    } catch (IllegalArgumentException e) {
      throw FailureCode.BAD_REQUEST.failure("the body must be a JSON object: " + e.getMessage());
    }
  }

  /** Runs a command of the peer, and notes its outcome for the audit log. */
  static Future<JsonObject> act(
      RoutingContext rc, BiFunction<RoutingContext, JsonObject, Future<JsonObject>> command) {
    return run(rc, command).andThen(result -> Audit.result(rc, result));
  }

  static Future<JsonObject> run(
      RoutingContext rc, BiFunction<RoutingContext, JsonObject, Future<JsonObject>> command) {
    try {
      return command.apply(rc, body(rc));
    } catch (ReplyException e) {
      return Future.failedFuture(e);
    }
  }
}
