package io.gossip.web;

import io.gossip.isolation.Workers;
import io.gossip.member.HostAndPort;
import io.gossip.web.auth.Audit;
import io.gossip.web.auth.Login;
import io.gossip.web.http.Problem;
import io.gossip.web.tls.TlsFiles;
import io.gossip.web.tls.TlsReload;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.ServerSSLOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.Route;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves a peer's HTTP API at {@code /api/v1}, its health checks, and the dashboard at {@code /}.
 * The verticle communicates with the peer only over the event bus, and keeps running while the peer
 * is unavailable.
 *
 * <p>It needs its own port. To use the application's port, see {@link GossipDashboard}.
 */
public final class WebVerticle extends VerticleBase {
  private static final Logger LOG = LoggerFactory.getLogger(WebVerticle.class);

  /** Cuts connections that say and hear nothing; a live stream speaks more often. */
  private static final int IDLE_SECONDS = 60;

  private static final long CERTIFICATE_LOOK_MILLIS = 10_000;
  private static final int BIND_RETRIES = 5;
  private static final long BIND_RETRY_MILLIS = 50;

  private final WebOptions given;
  private final Login.Lifetime sessions;
  private final long certificateLookMillis;

  /** Takes the lines of {@link Audit}; a test sets its own before the start. */
  Consumer<String> audit = LoggerFactory.getLogger(Audit.LOGGER)::info;

  private WebRoutes routes;
  private HttpServer server;
  private PortClaim claim;
  private volatile String url;
  private volatile int port;

  /** Creates a verticle that reads its options from the deployment configuration. */
  public WebVerticle() {
    this.given = null;
    this.sessions = Login.Lifetime.USUAL;
    this.certificateLookMillis = CERTIFICATE_LOOK_MILLIS;
  }

  /** Creates a verticle with the given options. The deployment configuration is ignored. */
  public WebVerticle(WebOptions options) {
    this(options, Login.Lifetime.USUAL);
  }

  /** With sessions that end earlier or later than usual. */
  WebVerticle(WebOptions options, Login.Lifetime sessions) {
    this(options, sessions, CERTIFICATE_LOOK_MILLIS);
  }

  /** The same, and another time between two looks at the files of the certificate. */
  WebVerticle(WebOptions options, Login.Lifetime sessions, long certificateLookMillis) {
    this.given = new WebOptions(options);
    this.sessions = sessions;
    this.certificateLookMillis = certificateLookMillis;
  }

  @Override
  public Future<?> start() {
    VertxWebCheck.mustBeThere(getClass().getClassLoader());
    WebOptions options = given == null ? new WebOptions(config()) : given;
    TlsFiles.checkTogether(options);
    Login.checkTogether(options);
    return PortClaim.of(vertx, options)
        .onSuccess(own -> claim = own)
        .compose(
            own ->
                tls(options)
                    .compose(tls -> serve(options, tls))
                    .recover(
                        problem -> {
                          own.release();
                          return Future.failedFuture(own.explained(problem));
                        }));
  }

  @Override
  public Future<?> stop() {
    Future<?> closed = server == null ? Future.succeededFuture() : server.close();
    if (claim != null) {
      closed = closed.onComplete(done -> claim.release());
    }
    return routes == null ? closed : closed.eventually(routes::close);
  }

  /**
   * Returns the listen port.
   *
   * @throws IllegalStateException if the verticle has not been deployed
   */
  public int actualPort() {
    url();
    return port;
  }

  /**
   * Returns the dashboard URL for a local browser, such as {@code http://127.0.0.1:8080}.
   *
   * @throws IllegalStateException if the verticle has not been deployed
   */
  public String url() {
    if (url == null) {
      throw new IllegalStateException("the web verticle is not started");
    }
    return url;
  }

  /**
   * Returns the dashboard URL with the owner token, which gives a browser full access. Share it
   * only with the user who runs this JVM. Returns {@link #url} unless {@code actions} is {@code
   * token} or {@code loopback}.
   *
   * @throws IllegalStateException if the verticle has not been deployed
   */
  public String ownerUrl() {
    return url() + routes.ownerToken().map(token -> "/#token=" + token).orElse("");
  }

  /** How many are logged in. */
  Future<Integer> sessions() {
    return routes.sessionCount();
  }

  /** What is mounted, to be compared with {@link OpenApi}. */
  List<Route> routes() {
    return routes.router().getRoutes();
  }

  /** What HTTPS is served with; empty for HTTP. */
  private Future<Optional<TlsFiles.Loaded>> tls(WebOptions options) {
    return TlsFiles.wanted(options)
        ? Workers.FILES.run(vertx, () -> Optional.of(new TlsFiles(options).read(vertx)))
        : Future.succeededFuture(Optional.empty());
  }

  private HttpServer server(Optional<TlsFiles.Loaded> tls) {
    HttpServerOptions http = new HttpServerOptions().setIdleTimeout(IDLE_SECONDS);
    if (tls.isEmpty()) {
      return vertx.createHttpServer(http);
    }
    ServerSSLOptions files = tls.get().options();
    http.setSsl(true)
        .setUseAlpn(files.isUseAlpn())
        .setKeyCertOptions(files.getKeyCertOptions())
        .setTrustOptions(files.getTrustOptions())
        .setClientAuth(files.getClientAuth());
    return vertx.createHttpServer(http);
  }

  /** Begins to look whether the files have changed. */
  private void follow(WebOptions options, TlsFiles.Loaded served) {
    TlsReload certificate =
        new TlsReload(vertx, new TlsFiles(options), server, served, Clock.systemUTC());
    certificate.start(certificateLookMillis);
    routes.problems().watch(certificate);
  }

  private Future<Void> serve(WebOptions options, Optional<TlsFiles.Loaded> tls) {
    return WebRoutes.open(vertx, options, false, sessions, audit)
        .compose(
            opened -> {
              routes = opened;
              return claim
                  .exclusiveAddress(vertx, options.getPort())
                  .compose(address -> listen(options, tls, address))
                  .onFailure(problem -> opened.close());
            });
  }

  private Future<Void> listen(
      WebOptions options, Optional<TlsFiles.Loaded> tls, SocketAddress address) {
    return bind(tls, address, BIND_RETRIES)
        .onSuccess(listening -> listens(options, listening.actualPort()))
        .onSuccess(listening -> tls.ifPresent(served -> follow(options, served)))
        .compose(listening -> routes.writeOwnerToken(port).mapEmpty());
  }

  /** Retries briefly: NIO releases a port shortly after its server reports that it has closed. */
  private Future<HttpServer> bind(
      Optional<TlsFiles.Loaded> tls, SocketAddress address, int retries) {
    server = server(tls);
    return server
        .requestHandler(routes.router())
        .invalidRequestHandler(Problem::answerInvalid)
        .listen(address)
        .recover(
            problem ->
                retries > 0 && PortClaim.isBindFailure(problem)
                    ? vertx.timer(BIND_RETRY_MILLIS).compose(due -> bind(tls, address, retries - 1))
                    : Future.failedFuture(problem));
  }

  private void listens(WebOptions options, int actualPort) {
    String host = options.getHost();
    boolean anywhere = host.equals("0.0.0.0") || host.equals("::");
    port = actualPort;
    claim.found(actualPort, options.getAddress());
    String scheme = TlsFiles.wanted(options) ? "https://" : "http://";
    url = scheme + new HostAndPort(anywhere ? "localhost" : host, actualPort);
    if (options.getActions().equals("loopback")) {
      LOG.info(
          "Dashboard {} grants write access to all local clients, including remote"
              + " clients of a local proxy that does not forward their address. Behind a"
              + " proxy, set actions to token",
          url);
    } else {
      LOG.info("Dashboard is listening on {}, with actions set to {}", url, options.getActions());
    }
  }
}
