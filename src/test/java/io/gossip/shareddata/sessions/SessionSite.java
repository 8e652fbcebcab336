package io.gossip.shareddata.sessions;

import io.gossip.app.Gossip;
import io.gossip.harness.Application;
import io.gossip.integration.cluster.PostgresAgreement;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.auth.User;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.handler.SessionHandler;
import io.vertx.ext.web.handler.SimpleAuthenticationHandler;
import io.vertx.ext.web.sstore.LocalSessionStore;
import io.vertx.pgclient.PgConnectOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * An application whose requests say in their query what they do to the session. The paths below
 * {@code /own} use our handler, and those below {@code /plain} that of Vert.x Web.
 */
public final class SessionSite extends VerticleBase {
  private static final int INSTANCES = 4;
  private static final Map<String, Promise<Void>> SIGNALS = new ConcurrentHashMap<>();

  private Gossip gossip;

  /**
   * The argument has the {@code port}, and optionally a {@code database}, {@code local} for
   * Vert.x's local store, and {@code released} if the class path has the latest release.
   */
  public static void main(String[] arguments) {
    JsonObject config = new JsonObject(arguments[0]);
    Vertx vertx = Vertx.vertx();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> vertx.close().await()));
    if (config.containsKey("database")) {
      var database = new PgConnectOptions(config.getJsonObject("database"));
      Gossip.start(vertx, () -> new PostgresAgreement(database)).await();
    }
    var options = new DeploymentOptions().setConfig(config).setInstances(INSTANCES);
    vertx.deployVerticle(SessionSite::new, options).await();
    Gossip gossip = Gossip.start(vertx).await();
    Application.serve(vertx.getOrCreateContext(), (_, _) -> gossip.client().stats());
    Runtime.getRuntime().halt(1);
  }

  @Override
  public Future<?> start() {
    return Gossip.start(vertx)
        .compose(
            started -> {
              gossip = started;
              return vertx
                  .createHttpServer()
                  .requestHandler(router())
                  .listen(config().getInteger("port"), "127.0.0.1");
            });
  }

  private Router router() {
    boolean local = config().getBoolean("local", false);
    SessionHandler plain =
        SessionHandler.create(local ? LocalSessionStore.create(vertx) : gossip.sessionStore());
    Router router = Router.router(vertx);
    router.errorHandler(
        500,
        rc ->
            rc.response()
                .setStatusCode(500)
                .end(new JsonObject().put("error", rc.failure().getMessage()).encode()));
    serve(router, "/plain", plain);
    serve(
        router,
        "/own",
        local || config().getBoolean("released", false) ? plain : gossip.sessionHandler());
    router
        .route("/signal")
        .respond(
            rc ->
                Future.succeededFuture(
                    JsonObject.of("set", signal(rc.request().query()).tryComplete())));
    router
        .route("/await")
        .respond(rc -> signal(rc.request().query()).future().map(new JsonObject()));
    router
        .route("/window")
        .respond(
            _ ->
                gossip
                    .increment(UUID.randomUUID().toString(), 60_000)
                    .map(count -> JsonObject.of("count", count)));
    router.route("/store").respond(rc -> store(Integer.parseInt(rc.request().query())));
    return router;
  }

  private static Promise<Void> signal(String name) {
    return SIGNALS.computeIfAbsent(name, _ -> Promise.promise());
  }

  /** Adds an entry of this size to a map, or clears the map for 0. */
  private Future<JsonObject> store(int bytes) {
    return gossip
        .sharedData()
        .getAsyncMap("orders")
        .compose(
            map ->
                bytes == 0 ? map.clear() : map.put(UUID.randomUUID().toString(), new byte[bytes]))
        .map(new JsonObject());
  }

  private void serve(Router router, String prefix, SessionHandler sessions) {
    router.route(prefix + "/*").handler(sessions);
    router
        .route(prefix + "/login")
        .handler(
            SimpleAuthenticationHandler.create()
                .authenticate(
                    rc -> Future.succeededFuture(User.fromName(rc.request().getParam("user")))));
    router.route(prefix + "/*").handler(this::hold).handler(rc -> act(rc, sessions));
  }

  /** A slow request signals that it runs, and continues after the signal of its name. */
  private void hold(RoutingContext rc) {
    String name = rc.request().getParam("hold");
    if (name == null) {
      rc.next();
    } else {
      signal(name + ".runs").complete();
      signal(name).future().onSuccess(_ -> context.runOnContext(_ -> rc.next()));
    }
  }

  private static void act(RoutingContext rc, SessionHandler sessions) {
    MultiMap query = rc.queryParams();
    Session session = rc.session();
    JsonObject page =
        JsonObject.of("id", session.id(), "user", rc.user() == null ? null : rc.user().subject());
    JsonObject values = new JsonObject();
    session
        .data()
        .forEach((key, value) -> values.put(key, value instanceof String text ? text : ""));
    page.put("values", values);
    if (query.contains("put")) {
      session.put(query.get("put"), query.get("value"));
    }
    if (query.contains("enum")) {
      session.put("role", Thread.State.NEW);
    }
    if (query.contains("spoil")) {
      List<Object> roles = new ArrayList<>();
      session.put("roles", roles);
      roles.add(Thread.State.NEW);
    }
    if (query.contains("logout")) {
      session.destroy();
    }
    if (query.contains("cache")) {
      rc.response().putHeader("Cache-Control", "public, max-age=600");
    }
    Future<?> saved = query.contains("flush") ? sessions.flush(rc) : Future.succeededFuture();
    saved.onComplete(_ -> rc.json(page), rc::fail);
  }
}
