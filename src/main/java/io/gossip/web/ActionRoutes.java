package io.gossip.web;

import io.gossip.bus.FailureCode;
import io.gossip.bus.JsonText;
import io.gossip.bus.TextFile;
import io.gossip.web.api.PeerRequests;
import io.gossip.web.api.PeerRoutes;
import io.gossip.web.http.RequestBodies;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.function.BiFunction;
import java.util.function.Function;

/** What changes something. */
final class ActionRoutes {
  /** More than any command needs. */
  static final long MAX_BODY_BYTES = 64 * 1024;

  /** A value of 64 KiB of which every character is escaped. */
  static final long MAX_STATE_BYTES = 6 * 64 * 1024 + 1024;

  private final PeerRequests peer;
  private final ActionGuard guard;

  ActionRoutes(PeerRequests peer, ActionGuard guard) {
    this.peer = peer;
    this.guard = guard;
  }

  void mount(Router router, String api) {
    action(router, api + "/join", peer::join);
    action(router, api + "/leave", peer::leave);
    action(router, api + "/rejoin", peer::rejoin);
    action(router, api + "/away", peer::away);
    action(router, api + "/tags", peer::tags);
    action(router, api + "/everywhere", peer::everywhere);
    action(router, api + "/event", peer::event);
    guard
        .guard(router.post(api + "/query"))
        .handler(RequestBodies.upTo(MAX_BODY_BYTES))
        .handler(new QueryRoute(peer));
    forOwner(router, api + "/force-leave", (rc, body) -> peer.forceLeave(body));
    forOwner(router, api + "/recover", (rc, body) -> peer.recover(body));
    action(router, api + "/state/delete", peer::stateDelete);
    answer(
        guard.guard(router.post(api + "/state/set")),
        MAX_STATE_BYTES,
        (rc, body) -> peer.stateSet(body));
    forOwner(router, api + "/keys/:op", (rc, body) -> peer.keys(rc.pathParam("op"), body));
    // Whoever reads the keys can read the traffic, and join.
    guard
        .guardReading(router.get(api + "/keys"))
        .handler(rc -> PeerRoutes.answer(rc, peer.keys("list", new JsonObject())));
  }

  private void action(
      Router router, String path, Function<JsonObject, Future<JsonObject>> command) {
    answer(guard.guard(router.post(path)), MAX_BODY_BYTES, (rc, body) -> command.apply(body));
  }

  /** An action that needs the owner token or the admin role. */
  private void forOwner(
      Router router,
      String path,
      BiFunction<RoutingContext, JsonObject, Future<JsonObject>> command) {
    answer(guard.guardForOwner(router.post(path)), MAX_BODY_BYTES, command);
  }

  private static void answer(
      Route route, long limit, BiFunction<RoutingContext, JsonObject, Future<JsonObject>> command) {
    route.handler(RequestBodies.upTo(limit)).handler(rc -> PeerRoutes.answer(rc, act(rc, command)));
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
