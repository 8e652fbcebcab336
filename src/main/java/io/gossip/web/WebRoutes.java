package io.gossip.web;

import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LocalBus;
import io.gossip.client.GossipClient;
import io.gossip.isolation.AlignedTimers;
import io.gossip.isolation.Workers;
import io.gossip.monitoring.health.history.HistoryNote;
import io.gossip.web.api.EventLog;
import io.gossip.web.api.EventStreams;
import io.gossip.web.api.ExtraRoutes;
import io.gossip.web.api.FilmRoute;
import io.gossip.web.api.FindingRecorder;
import io.gossip.web.api.HealthMonitor;
import io.gossip.web.api.HealthRoutes;
import io.gossip.web.api.PeerRequests;
import io.gossip.web.api.PeerRoutes;
import io.gossip.web.api.PeerWatch;
import io.gossip.web.api.RecentNotes;
import io.gossip.web.api.ServiceRoutes;
import io.gossip.web.auth.ActionGuard;
import io.gossip.web.auth.Audit;
import io.gossip.web.auth.AuditTrail;
import io.gossip.web.auth.ContainerExec;
import io.gossip.web.auth.HostGuard;
import io.gossip.web.auth.Login;
import io.gossip.web.auth.MemberGuard;
import io.gossip.web.auth.OwnerToken;
import io.gossip.web.auth.SessionRoutes;
import io.gossip.web.http.PathGuard;
import io.gossip.web.http.Problem;
import io.gossip.web.http.RouteMethods;
import io.gossip.web.http.SecurityHeaders;
import io.gossip.web.http.Source;
import io.gossip.web.http.TrustedProxies;
import io.gossip.web.metrics.ActionCounts;
import io.gossip.web.metrics.MetricsRoute;
import io.gossip.web.metrics.SampleRoute;
import io.gossip.web.metrics.Sampler;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The routes of the dashboard and HTTP API, and the state behind them. Both {@link WebVerticle} and
 * {@link GossipDashboard} serve them. An instance is confined to the verticle that opens it, whose
 * undeployment cancels the timers and event bus consumers.
 */
final class WebRoutes {
  private final Vertx vertx;
  private final WebOptions options;
  private final @Nullable Login login;
  private final OwnerToken owner;
  private final EventLog log;
  private final EventStreams streams;
  private final PeerWatch watch;
  private final WebProblems problems;
  private final RecentNotes notes = new RecentNotes();
  private final boolean mounted;
  private final PeerRequests peer;
  private final Sampler sampler;
  private final ActionCounts counts = new ActionCounts();
  private final AuditTrail trail;
  private final CommandAddress commands;
  private final HealthMonitor monitor;
  private final FilmRoute films;
  private final ServiceRoutes services;
  private final ExplainRoute explain = new ExplainRoute();
  private final Router router;

  private WebRoutes(
      Vertx vertx,
      WebOptions options,
      @Nullable Login login,
      OwnerToken owner,
      boolean mounted,
      Consumer<String> audit) {
    this.vertx = vertx;
    this.options = options;
    this.login = login;
    this.owner = owner;
    this.log = new EventLog(options.getEventsKept());
    this.streams = new EventStreams(vertx, log, options.getMaxStreams());
    this.watch =
        new PeerWatch(GossipClient.create(vertx, options.getAddress()), log, streams::pump);
    this.problems = new WebProblems(login);
    this.mounted = mounted;
    this.peer = new PeerRequests(new LocalBus(vertx), new Addresses(options.getAddress()));
    this.sampler = new Sampler(peer);
    this.trail = new AuditTrail(peer, counts, audit);
    this.commands = new CommandAddress(vertx, options.getAddress());
    this.monitor =
        new HealthMonitor(vertx, peer, watch, notes, problems::current, commands::complete);
    this.films = new FilmRoute(peer, log, notes);
    this.services = new ServiceRoutes(vertx, options.getAddress(), peer);
    this.router = Router.router(vertx);
  }

  /**
   * Reads the users file, subscribes to the peer and builds the router.
   *
   * @param mounted whether requests arrive through an application's router
   * @param audit receives the audit log lines
   */
  static Future<WebRoutes> open(
      Vertx vertx,
      WebOptions options,
      boolean mounted,
      Login.Lifetime sessions,
      Consumer<String> audit) {
    // The public may not learn the names of the members behind an application's address.
    return Workers.FILES
        .run(vertx, () -> ContainerExec.detect(System::getenv, Path.of("/"), !mounted))
        .map(
            exec ->
                new OwnerToken(System::getenv, Path.of(System.getProperty("java.io.tmpdir")), exec))
        .compose(
            owner ->
                Login.open(vertx, options, sessions, mounted)
                    .map(
                        login ->
                            new WebRoutes(
                                vertx, options, login.orElse(null), owner, mounted, audit)))
        .map(
            routes -> {
              routes.subscribe();
              routes.addOwnRoutes();
              return routes;
            });
  }

  Router router() {
    return router;
  }

  /**
   * Builds a router for the application's login. It shares no guard with {@link #router}, so
   * neither accepts the credentials of the other.
   */
  Router newApplicationRouter() {
    Router added = Router.router(vertx);
    addRoutes(added, ActionGuard.forApplicationLogin(options.getActions()), null, true, true);
    return added;
  }

  WebProblems problems() {
    return problems;
  }

  CommandAddress commands() {
    return commands;
  }

  OwnerToken owner() {
    return owner;
  }

  Future<Integer> sessionCount() {
    return login == null ? Future.succeededFuture(0) : login.count();
  }

  /** See {@link OwnerToken#listening}. */
  Future<?> writeOwnerToken(String address, int port, String url) {
    return blocking(() -> owner.listening(address, port, url));
  }

  Future<?> close() {
    streams.close();
    Future<Void> loginClosed = login == null ? Future.succeededFuture() : login.close();
    return loginClosed.eventually(() -> blocking(owner::remove)).eventually(watch::close);
  }

  private Future<?> blocking(Runnable work) {
    return Workers.FILES.run(vertx, Executors.callable(work));
  }

  private void subscribe() {
    LocalBus bus = new LocalBus(vertx);
    Addresses addresses = new Addresses(options.getAddress());
    streams.start(watch);
    HistoryNote.listen(bus, addresses, System::currentTimeMillis, notes::add);
    bus.listen(addresses.events(), event -> streams.note("user-event", event));
    bus.listen(addresses.partition(), streams::parted);
    bus.listen(addresses.recovery(), recovery -> streams.note("recovery", recovery));
    bus.listen(addresses.foreign(), packets -> streams.pass("foreign", packets));
    bus.listen(
        addresses.conflict(),
        conflict -> {
          watch.conflicted(conflict);
          streams.note("conflict", conflict);
        });
    watch.start();
    sampler.start(vertx);
    // A peer that has both kinds of dashboard must not store each finding twice.
    BooleanSupplier stores = () -> !mounted || !PortClaim.exists(vertx, options.getAddress());
    new FindingRecorder(monitor, peer, notes, stores).start(vertx, options.getAddress());
    if (login != null) {
      AlignedTimers.setPeriodic(vertx, WebProblems.CHECK_MILLIS, timer -> problems.check());
    }
  }

  private void addOwnRoutes() {
    ActionGuard guard = new ActionGuard(options.getActions(), login, owner);
    addRoutes(
        router,
        guard,
        login,
        Login.guardsReading(options, mounted),
        Login.guardsMetrics(options, mounted));
  }

  private void addRoutes(
      Router router,
      ActionGuard guard,
      @Nullable Login login,
      boolean closed,
      boolean metricsClosed) {
    Source source = new Source(new TrustedProxies(options.getTrustedProxies()));
    HealthRoutes health = new HealthRoutes(peer, watch, monitor, rc -> !closed || guard.proven(rc));
    MemberGuard member = new MemberGuard(watch::name, closed);
    String advice =
        mounted || !options.getReading().equals("token")
            ? ""
            : "On another host, use an API token from gossip token, or set the web option reading to open.";
    router
        .route()
        .handler(new Audit(source, trail))
        .handler(new SecurityHeaders())
        .handler(new HostGuard(options, mounted))
        .handler(new PathGuard())
        .handler(member);
    for (String api : List.of("/api/v1", "/api")) {
      new SessionRoutes(options, closed, guard, login).mount(router, api, member);
      if (closed) {
        guard.guardLooking(router.route(api + "/*"), member, advice);
      }
      new PeerRoutes(peer, watch, log).mount(router, api);
      services.mount(router, api);
      new SampleRoute(sampler).mount(router, api);
      health.mount(router, api);
      films.mount(router, api);
      explain.mount(router, api, guard);
      new HistoryRoutes(films, trail).mount(router, api, guard);
      new EventRoutes(log, watch, streams, source, guard).mount(router, api);
      new ActionRoutes(peer, services, guard).mount(router, api);
      trail.mount(router, api, guard);
    }
    Context own = vertx.getOrCreateContext();
    Handler<Void> peerReplaced =
        now -> {
          watch.restart();
          sampler.peerReplaced();
        };
    ExtraRoutes.of(vertx)
        .ifPresent(
            extra ->
                extra.mount(
                    router, guard::guard, () -> own.runOnContext(peerReplaced), owner.text()));
    health.mount(router);
    DocRoutes.mount(vertx, router);
    if (metricsClosed) {
      guard.guardLooking(router.route(MetricsRoute.PATH), member, advice);
    }
    new MetricsRoute(peer, monitor, problems::certificateExpiry, counts).mount(router);
    PageAssets.mount(vertx, router, mounted);
    RouteMethods.headLikeGet(router);
    Problem.answerFailuresOf(router);
  }
}
