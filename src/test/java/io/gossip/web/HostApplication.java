package io.gossip.web;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.BodyHandler;
import io.vertx.ext.web.handler.CorsHandler;
import io.vertx.ext.web.handler.SessionHandler;
import io.vertx.ext.web.sstore.LocalSessionStore;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** An application with three verticle instances, each of which mounts the dashboard. */
final class HostApplication {
  final HttpServerOptions server = new HttpServerOptions();
  final DeploymentOptions deployment = new DeploymentOptions().setInstances(3);
  final Set<GossipDashboard> dashboards = ConcurrentHashMap.newKeySet();
  private final Vertx vertx;
  private volatile int port;

  HostApplication(Vertx vertx) {
    this.vertx = vertx;
  }

  /** The handlers that a typical application installs for all routes. */
  void commonHandlers(Router router) {
    router.route().handler(SessionHandler.create(LocalSessionStore.create(vertx)));
    router.route().handler(CorsHandler.create());
    router.route().handler(BodyHandler.create(false));
    router.route().failureHandler(rc -> rc.response().setStatusCode(418).end());
  }

  /** Returns a client whose HTTP/1.1 requests each open a connection, to reach every instance. */
  Site start(WebOptions options, HttpVersion version, Consumer<Router> before) throws Exception {
    Supplier<Deployable> instance = () -> context -> listen(options, before);
    String id = vertx.deployVerticle(instance, deployment).await(30, SECONDS);
    String token = Site.hasUsers(options) ? "" : dashboard().ownerToken().orElseThrow();
    return new Site(
            vertx,
            id,
            port,
            new HttpClientOptions()
                .setProtocolVersion(version)
                .setHttp2ClearTextUpgrade(false)
                .setKeepAlive(version == HttpVersion.HTTP_2))
        .withToken(token);
  }

  int port() {
    return port;
  }

  GossipDashboard dashboard() {
    return dashboards.iterator().next();
  }

  private Future<?> listen(WebOptions options, Consumer<Router> before) {
    Router router = Router.router(vertx);
    before.accept(router);
    return GossipDashboard.create(vertx, options)
        .compose(
            dashboard -> {
              dashboards.add(dashboard.mount(router, "/gossip"));
              router.route().handler(rc -> rc.end("application"));
              // A negative port is a free port that all instances share.
              return vertx.createHttpServer(server).requestHandler(router).listen(-1, "127.0.0.1");
            })
        .onSuccess(listening -> port = listening.actualPort());
  }
}
