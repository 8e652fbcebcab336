package io.gossip.web;

import io.gossip.isolation.Workers;
import io.gossip.member.HostAndPort;
import io.gossip.monitoring.ModuleCheck;
import io.gossip.web.auth.Audit;
import io.gossip.web.auth.Login;
import io.gossip.web.http.Problem;
import io.gossip.web.tls.TlsFiles;
import io.gossip.web.tls.TlsReload;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.ServerSSLOptions;
import io.vertx.core.net.SocketAddress;
import java.time.Clock;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves a peer's HTTP API at {@code /api/v1}, its health checks, and the dashboard at {@code /}.
 * The verticle must run in the peer's Vert.x instance, and keeps running while the peer is
 * unavailable.
 *
 * <p>By default, reading and actions require the owner token. The start logs a {@code file:} link
 * that opens the dashboard with it, and that only the user who runs this JVM can follow.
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
  private final BiFunction<Vertx, WebOptions, Future<WebRoutes>> openRoutes;
  private final long certificateLookMillis;
  private TlsFiles.Loaded tls;
  private WebRoutes routes;
  private HttpServer server;
  private PortClaim claim;
  private volatile String url;
  private volatile int port;

  /** Creates a verticle that reads its options from the deployment configuration. */
  public WebVerticle() {
    this(null, WebVerticle::defaultRoutes, CERTIFICATE_LOOK_MILLIS);
  }

  /** Creates a verticle with the given options. The deployment configuration is ignored. */
  public WebVerticle(WebOptions options) {
    this(new WebOptions(options), WebVerticle::defaultRoutes, CERTIFICATE_LOOK_MILLIS);
  }

  /** Lets tests supply the routes and the interval between checks of the TLS files. */
  WebVerticle(
      WebOptions options,
      BiFunction<Vertx, WebOptions, Future<WebRoutes>> openRoutes,
      long certificateLookMillis) {
    this.given = options;
    this.openRoutes = openRoutes;
    this.certificateLookMillis = certificateLookMillis;
  }

  @Override
  public Future<?> start() {
    ModuleCheck.start();
    VertxWebCheck.mustBeThere(getClass().getClassLoader());
    WebOptions options = given == null ? new WebOptions(config()) : given;
    TlsFiles.checkTogether(options);
    Login.checkTogether(options);
    return PortClaim.of(vertx, options).compose(own -> serve(options, own));
  }

  private Future<?> serve(WebOptions options, PortClaim own) {
    claim = own;
    return readTls(options)
        .map(files -> tls = files)
        .compose(files -> openRoutes.apply(vertx, options))
        .map(opened -> routes = opened)
        .compose(opened -> claim.exclusiveAddress(vertx, options.getPort()))
        .compose(address -> listen(address, BIND_RETRIES).map(address))
        .compose(address -> started(options, address))
        .recover(problem -> stop().transform(stopped -> Future.failedFuture(problem)));
  }

  /** Retries briefly: NIO releases a port shortly after its server reports that it has closed. */
  private Future<HttpServer> listen(SocketAddress address, int retries) {
    return vertx
        .createHttpServer(serverOptions())
        .requestHandler(routes.router())
        .invalidRequestHandler(Problem::answerInvalid)
        .listen(address)
        .map(listening -> server = listening)
        .recover(
            problem ->
                retries > 0 && PortClaim.isBindFailure(problem)
                    ? vertx.timer(BIND_RETRY_MILLIS).compose(due -> listen(address, retries - 1))
                    : Future.failedFuture(claim.explained(problem)));
  }

  @Override
  public Future<?> stop() {
    Future<?> closed = server == null ? Future.succeededFuture() : server.close();
    if (claim != null) {
      closed = closed.onComplete(done -> claim.release());
    }
    if (url != null) {
      routes.commands().withdraw(url);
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
   * Returns the dashboard URL with the owner token, which lets a browser read and, if {@code
   * actions} is {@code token}, act. Share it only with the user who runs this JVM, and do not log
   * it.
   *
   * @throws IllegalStateException if the verticle has not been deployed
   */
  public String ownerUrl() {
    String checked = url();
    return routes.owner().link(checked);
  }

  private static Future<WebRoutes> defaultRoutes(Vertx vertx, WebOptions options) {
    return WebRoutes.open(
        vertx, options, false, Login.Lifetime.USUAL, LoggerFactory.getLogger(Audit.LOGGER)::info);
  }

  /** The result is null for plain HTTP. */
  private Future<TlsFiles.Loaded> readTls(WebOptions options) {
    return TlsFiles.wanted(options)
        ? Workers.FILES.run(vertx, () -> new TlsFiles(options).read(vertx))
        : Future.succeededFuture();
  }

  private HttpServerOptions serverOptions() {
    HttpServerOptions http = new HttpServerOptions().setIdleTimeout(IDLE_SECONDS);
    if (tls == null) {
      return http;
    }
    ServerSSLOptions files = tls.options();
    return http.setSsl(true)
        .setUseAlpn(files.isUseAlpn())
        .setKeyCertOptions(files.getKeyCertOptions())
        .setTrustOptions(files.getTrustOptions())
        .setClientAuth(files.getClientAuth());
  }

  private Future<?> started(WebOptions options, SocketAddress bound) {
    String host = options.getHost();
    boolean anywhere = host.equals("0.0.0.0") || host.equals("::");
    port = server.actualPort();
    claim.found(port, options.getAddress());
    String scheme = TlsFiles.wanted(options) ? "https://" : "http://";
    url = scheme + new HostAndPort(anywhere ? "localhost" : host, port);
    routes.commands().publish(url);
    // Unlike the URL for a browser, this shows who can connect.
    String listening = scheme + new HostAndPort(bound.hostAddress(), port);
    LOG.info(
        "Dashboard is listening on {}, with actions set to {}", listening, options.getActions());
    if (tls != null) {
      TlsReload certificate =
          new TlsReload(vertx, new TlsFiles(options), server, tls, Clock.systemUTC());
      certificate.start(certificateLookMillis);
      routes.problems().watch(certificate);
    }
    return routes.writeOwnerToken(bound.hostAddress(), port, url);
  }
}
