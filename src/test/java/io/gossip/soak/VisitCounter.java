package io.gossip.soak;

import io.gossip.LocalHttp;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.SessionHandler;
import io.vertx.ext.web.sstore.ClusteredSessionStore;

/** A web application that counts the visits of each clustered session. */
final class VisitCounter {
  private VisitCounter() {}

  /** Starts the application and visits it. Returns the fields {@code visits} and {@code cookie}. */
  static Future<JsonObject> visit(Vertx vertx, String cookie) {
    SessionHandler sessions = SessionHandler.create(ClusteredSessionStore.create(vertx));
    Router router = Router.router(vertx);
    router.route().handler(sessions);
    router
        .get("/")
        .respond(
            request -> {
              Integer before = request.session().get("visits");
              int visits = before == null ? 1 : before + 1;
              request.session().put("visits", visits);
              return sessions.flush(request).map(visits);
            });
    return vertx
        .createHttpServer()
        .requestHandler(router)
        .listen(0, "127.0.0.1")
        .compose(
            server ->
                LocalHttp.get(
                    vertx,
                    server.actualPort(),
                    "/",
                    request ->
                        request.putHeader("Cookie", cookie).send().compose(VisitCounter::read)));
  }

  private static Future<JsonObject> read(HttpClientResponse response) {
    String cookie = String.join("", response.cookies()).replaceFirst(";.*", "");
    return response
        .body()
        .map(body -> JsonObject.of("visits", Integer.valueOf(body.toString()), "cookie", cookie));
  }
}
