package io.gossip.web;

import io.gossip.assembly.LocalMember;
import io.gossip.bus.internal.HttpRoute;
import io.gossip.monitoring.Monitoring;
import io.gossip.web.auth.ApplicationLogin;
import io.gossip.web.auth.Audit;
import io.gossip.web.auth.Login;
import io.gossip.web.auth.Role;
import io.gossip.web.http.MountedRequest;
import io.gossip.web.http.RequestBodies;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.auth.User;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Runs the routes of a {@link GossipDashboard} on one event loop, whichever threads the
 * application's servers use.
 *
 * <p>Each request gets a routing context of its own. A sub-router would share the application's
 * context: Vert.x would then skip our session and body handlers after the application's, and pass
 * our errors to the application's failure handlers.
 */
final class MountVerticle extends VerticleBase {
  private static final int UNAVAILABLE = 503;

  private record Entry(MountedRequest request, @Nullable ApplicationLogin login) {}

  private final WebOptions options;
  private final Runnable onStop;
  private final RoleFailures roleFailures = new RoleFailures(System::nanoTime);
  private Runnable stopReporting = () -> {};
  private volatile @Nullable WebRoutes routes;
  private @Nullable Router applicationRouter;
  private @Nullable HostedStreams streams;

  /** Set while {@link #dispatch} calls the router, which accepts no argument but the request. */
  private @Nullable Entry entering;

  MountVerticle(WebOptions options, Runnable onStop) {
    this.options = options;
    this.onStop = onStop;
  }

  @Override
  public Future<?> start() {
    checkOptions();
    streams = new HostedStreams(context);
    return WebRoutes.open(
            vertx, options, true, Login.Lifetime.USUAL, LoggerFactory.getLogger(Audit.LOGGER)::info)
        .map(
            opened -> {
              withEntry(opened.router());
              stopReporting =
                  LocalMember.of(vertx, options.getAddress())
                      .monitoring()
                      .report(Monitoring.Scope.LOCAL, roleFailures::problems);
              routes = opened;
              return opened;
            });
  }

  @Override
  public Future<?> stop() {
    WebRoutes open = routes;
    routes = null;
    stopReporting.run();
    onStop.run();
    return open == null ? Future.succeededFuture() : open.close();
  }

  /** Rejects restrictions that cannot be enforced on the application's server. */
  private void checkOptions() {
    if (Stream.of(
            options.getTlsCertificate(),
            options.getTlsKey(),
            options.getTlsPasswordFile(),
            options.getTlsClientAuthorities())
        .anyMatch(Objects::nonNull)) {
      throw new IllegalArgumentException(
          "tlsCertificate, tlsKey, tlsPasswordFile and tlsClientAuthorities must not be set for a"
              + " mounted dashboard: configure TLS on the application's server");
    }
    Login.checkTogether(options);
  }

  boolean running() {
    return routes != null;
  }

  Optional<String> ownerToken() {
    return Optional.ofNullable(routes).map(open -> open.owner().text());
  }

  /**
   * Takes over a request. Called on the application's context.
   *
   * @param uri the path below the mount point, and the query
   * @param roles {@code null} unless the mount uses the application's login
   */
  void serve(
      RoutingContext application, String uri, @Nullable Function<User, Optional<Role>> roles) {
    ApplicationLogin login =
        roles == null ? null : ApplicationLogin.of(application.user(), roles, roleFailures::add);
    Promise<Void> ended = Promise.promise();
    application.addEndHandler(done -> context.runOnContext(turn -> ended.tryComplete()));
    MultiMap headers = inheritedHeaders(application);
    Runnable onEventStream =
        () -> Objects.requireNonNull(streams).add(application.request(), ended.future());
    Consumer<Buffer> handOver =
        body -> {
          MountedRequest mounted =
              new MountedRequest(uri, body, headers, ended.future(), onEventStream);
          context.runOnContext(turn -> dispatch(application.request(), new Entry(mounted, login)));
        };
    if (ExplainRoute.serves(uri) && !application.request().isEnded()) {
      RequestBodies.defer(application);
      handOver.accept(Buffer.buffer());
    } else {
      RequestBodies.read(application, HttpRoute.MAX_STATE_BYTES, handOver);
    }
  }

  /** Omits CORS headers: the application's policy must not let other sites read the dashboard. */
  private static MultiMap inheritedHeaders(RoutingContext application) {
    MultiMap headers = MultiMap.caseInsensitiveMultiMap();
    for (var header : application.response().headers()) {
      if (!header.getKey().toLowerCase(Locale.ROOT).startsWith("access-control-")) {
        headers.add(header.getKey(), header.getValue());
      }
    }
    return headers;
  }

  private void dispatch(HttpServerRequest request, Entry entry) {
    if (request.response().ended()) {
      return; // The application has answered, for example after a timeout.
    }
    WebRoutes open = routes;
    if (open == null) {
      request.response().setStatusCode(UNAVAILABLE).end();
      return;
    }
    entering = entry;
    try {
      (entry.login() == null ? open.router() : applicationRouter(open)).handle(request);
    } finally {
      entering = null;
    }
  }

  private Router applicationRouter(WebRoutes open) {
    if (applicationRouter == null) {
      applicationRouter = withEntry(open.newApplicationRouter());
    }
    return applicationRouter;
  }

  private Router withEntry(Router router) {
    router.route().order(-1).handler(this::enter);
    return router;
  }

  /** Runs twice: it removes the mount point, then restores the headers that rerouting clears. */
  private void enter(RoutingContext rc) {
    Entry entry = Objects.requireNonNull(entering);
    MountedRequest mounted = entry.request();
    if (MountedRequest.of(rc) == null) {
      mounted.attachTo(rc);
      if (entry.login() != null) {
        entry.login().attachTo(rc);
      }
      rc.reroute(mounted.uri());
    } else {
      rc.response().headers().addAll(mounted.responseHeaders());
      rc.next();
    }
  }
}
