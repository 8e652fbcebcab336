package io.gossip.app;

import io.gossip.assembly.MemberClock;
import io.gossip.client.GossipClient;
import io.gossip.client.Registration;
import io.gossip.config.input.OptionRule;
import io.gossip.config.member.Configuration;
import io.gossip.integration.cluster.Agreement;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.isolation.Contexts;
import io.gossip.node.GossipOptions;
import io.gossip.services.jobs.Schedule;
import io.gossip.shareddata.sessions.SharedSessionStore;
import io.gossip.storage.StorageOptions;
import io.gossip.web.DashboardRole;
import io.gossip.web.GossipDashboard;
import io.gossip.web.WebOptions;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.SharedData;
import io.vertx.ext.auth.User;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.SessionHandler;
import io.vertx.ext.web.sstore.SessionStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes an application a member of a cluster, by deploying {@code StorageVerticle}, {@code
 * GossipVerticle} and {@code WebVerticle} in this order:
 *
 * <pre>{@code
 * Gossip.start(vertx).compose(gossip -> gossip.mount(router, "/gossip"))
 * }</pre>
 *
 * <p>All callers in a Vert.x instance share one member for each event bus address, and must agree
 * on its options. A caller's share ends after its verticle has stopped, with {@link #close}, or
 * with Vert.x. After the last share, the verticles are undeployed in reverse order. A member that
 * the cluster manager runs is shared in the same way, but ends only with Vert.x. If other code
 * undeploys any of the verticles, the next call stops the rest and starts a new member.
 *
 * <p>When Vert.x closes, the member keeps running until all of the application's verticles have
 * stopped, whether or not they have a share. After 10 s it leaves anyway, and so releases its
 * locks.
 *
 * <p>User events and messages that arrive during {@code start} wait until the caller's continuation
 * has run, so the handlers that it registers receive them. Register them before any further
 * asynchronous step. A thread outside Vert.x that blocks for the result has no continuation, and
 * must register its handlers first, with {@link GossipClient#create(Vertx)}.
 *
 * <p>Thread-safe; futures complete on the caller's context.
 *
 * <h2>Membership events</h2>
 *
 * <p>The member publishes each change as a {@link JsonObject} on the local event bus address {@code
 * gossip.members}, whose prefix is the option {@code address}. An event has a {@code type}, such as
 * {@code member-join}, {@code member-failed} or {@code member-leave}, and the {@code member} with
 * its {@code name}, {@code state} and {@code tags}. Every consumer receives it, so a verticle with
 * four instances handles it four times. Earlier events are not repeated: register the consumer
 * before {@code start}, or use {@link GossipClient#follow}, which begins with the current list.
 * That list, like {@link GossipClient#members}, includes members that have left or failed.
 *
 * <h2>Next steps</h2>
 *
 * <ul>
 *   <li><b>Restarts:</b> the first event about a member's new run has {@code "restarted": true}, in
 *       Java {@link io.gossip.member.MemberEvent#restarted}. Discard what you keep for its previous
 *       run.
 *   <li><b>Calls:</b> with the {@link #client}, {@link GossipClient#request(String, String,
 *       JsonObject)} calls one member and {@link io.gossip.client.LiveGroup#requestAll(String,
 *       JsonObject)} calls all. On each, one {@link GossipClient#onRequest} handler responds. A
 *       user event reaches every {@link GossipClient#onEvent} handler for its name.
 *   <li><b>Singletons:</b> {@link GossipClient#singleton(String, java.util.function.Supplier)
 *       GossipClient.singleton} runs a verticle on one member, however many verticle instances
 *       offer it.
 *   <li><b>Scheduled jobs:</b> with shared data, {@link #schedule(String, Duration, ScheduledJob)
 *       schedule} runs a job once in the cluster for each due time.
 *   <li><b>Keyed services:</b> {@link GossipClient#keyed} keeps the state of each key, such as a
 *       user's counter, in one verticle instance of the cluster.
 *   <li><b>Maps, locks and counters:</b> with the option {@code sharedData}, {@link #sharedData}
 *       provides them. Singletons and keyed services need that option too, unless they opt out.
 *   <li><b>Web applications:</b> with shared data, {@link #sessionHandler} keeps sessions and
 *       {@link #increment} counts for rate limits.
 *   <li><b>Testing:</b> while a {@code FakeGossip} runs, {@code start} shares it, unless its
 *       arguments specify another event bus address. It then ignores the file, the variables and
 *       all other options, opens no port, and mounts a dashboard with default options. A fake with
 *       another address than the default is shared if the arguments or the configuration name it.
 *       The fake outlasts all shares.
 * </ul>
 */
public final class Gossip {
  private static final int MAX_JOB_NAME_BYTES = 200;
  private static final Duration MAX_PERIOD = Duration.ofDays(3_650);

  private final Vertx vertx;
  private final Share share;
  private final String address;

  private Gossip(Vertx vertx, Share share, String address) {
    this.vertx = vertx;
    this.share = share;
    this.address = address;
  }

  /**
   * Starts or shares the member that the cluster manager's configuration describes: the file named
   * by the system property {@code vertx.gossip.config}, or {@code vertx-gossip.json}, {@code .yaml}
   * or {@code .yml} on the class path, overridden by the {@code GOSSIP_*} variables. The store
   * needs {@code storage} or {@code GOSSIP_DB}, and a separate dashboard port needs {@code web} or
   * {@code GOSSIP_WEB}. Without a file or variables, this call accepts the options of a running
   * member.
   *
   * @return succeeds once the parts that it deploys run, which can be before the peer has joined
   *     its seeds. With shared data, it also waits for the join, as {@code joinMillis} limits it.
   *     Fails if the options are invalid or conflict with the running member's, or if a part cannot
   *     start, in which case no part is left running
   */
  public static Future<Gossip> start(Vertx vertx) {
    return start(vertx, new JsonObject());
  }

  /** Like {@link #start(Vertx)}, with JSON that takes the place of the file unless it is empty. */
  public static Future<Gossip> start(Vertx vertx, JsonObject config) {
    JsonObject copy = config.copy();
    return share(vertx, (members, loader) -> members.read(copy, loader));
  }

  /**
   * Like {@link #start(Vertx)}, with options instead of the file and the variables. The store and
   * the dashboard use the peer's event bus address.
   *
   * @param storage {@code null} for no store
   * @param web {@code null} for no separate dashboard port
   */
  public static Future<Gossip> start(
      Vertx vertx,
      @Nullable StorageOptions storage,
      GossipOptions options,
      @Nullable WebOptions web) {
    return start(
        vertx, new GossipClusterOptions().setStorage(storage).setGossip(options).setWeb(web));
  }

  /**
   * Like {@link #start(Vertx, StorageOptions, GossipOptions, WebOptions)}, with all options of the
   * file, including those of {@link #sharedData}:
   *
   * <pre>{@code
   * Gossip.start(vertx, new GossipClusterOptions().setSharedData("memory").setExpectNodes(1))
   * }</pre>
   *
   * @since 0.9.0
   */
  public static Future<Gossip> start(Vertx vertx, GossipClusterOptions options) {
    GossipClusterOptions copy = new GossipClusterOptions(options);
    return share(vertx, (members, loader) -> members.accept(copy, loader));
  }

  /**
   * Like {@link #start(Vertx)}, for a member whose {@link #sharedData} is kept by another backend
   * than Raft. It needs neither MicroRaft nor {@code expectNodes}, and the option {@code
   * sharedData} must be unset:
   *
   * <pre>{@code
   * Gossip.start(vertx, () -> new PostgresAgreement(PgConnectOptions.fromUri(url)))
   * }</pre>
   *
   * @param agreement is called once for each run of the member, on its event loop, and not at all
   *     if the member already runs or is a fake. A pool that it creates with this Vert.x instance
   *     closes after the member has released its locks
   * @since 0.8.0
   */
  public static Future<Gossip> start(Vertx vertx, Supplier<Agreement> agreement) {
    Objects.requireNonNull(agreement, "agreement");
    return share(
        vertx,
        (members, loader) ->
            members
                .read(new JsonObject(), loader)
                .map(
                    read -> FakeConfiguration.isFake(read) ? read : read.withAgreement(agreement)));
  }

  private static Future<Gossip> share(
      Vertx vertx,
      BiFunction<SharedMembers, @Nullable ClassLoader, Future<Configuration>> settings) {
    if (Contexts.closing(vertx)) {
      return Future.failedFuture(
          new IllegalStateException("Cannot start a member: Vert.x is closed"));
    }
    Context caller = vertx.getOrCreateContext();
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    SharedMembers members = SharedMembers.of(vertx);
    Share share = new Share(members);
    Future<String> opened = share.open(caller, () -> settings.apply(members, loader));
    Future<Gossip> started =
        whileDeployed(caller, opened).map(address -> new Gossip(vertx, share, address));
    // The second switch queues behind the caller's continuation, which registers the handlers.
    Contexts.after(caller, Contexts.after(caller, opened))
        .onComplete(_ -> share.releaseDeliveries());
    return started;
  }

  /** Creates a client of the member. */
  public GossipClient client() {
    return GossipClient.create(vertx, address);
  }

  /**
   * Returns the cluster's maps, locks and counters. They are linearizable, and each lock is a
   * {@link io.gossip.integration.cluster.FencedLock} that belongs to the member, not to a verticle.
   * Unless the cluster manager runs the member, {@code vertx.sharedData()} and the event bus stay
   * local.
   *
   * @throws IllegalStateException if this share is closed, or if the member has neither the option
   *     {@code sharedData}, nor an {@link Agreement}, nor the cluster manager
   * @since 0.8.0
   */
  public SharedData sharedData() {
    return share.member().sharedData();
  }

  /**
   * Returns a handler that keeps the sessions of Vert.x Web in the {@link #sharedData}:
   *
   * <pre>{@code
   * router.route().handler(gossip.sessionHandler());
   * }</pre>
   *
   * <p>The next request sees every change on any member. Concurrent changes of different keys are
   * merged, and the second change of one key fails its save. A session expires at most a tenth of
   * its timeout late.
   *
   * @throws IllegalStateException if this share is closed, or if the member has no shared data
   * @since 0.10.0
   */
  public SessionHandler sessionHandler() {
    return SharedSessionStore.createHandler(vertx, share.member().data());
  }

  /**
   * Returns the store of the {@link #sessionHandler}. It also works with {@code
   * SessionHandler.create}, but a request that follows a change within milliseconds can then miss
   * it, unless that change was a login or was flushed.
   *
   * @throws IllegalStateException if this share is closed, or if the member has no shared data
   * @since 0.9.0
   */
  public SessionStore sessionStore() {
    return SharedSessionStore.create(vertx, share.member().data());
  }

  /**
   * Adds 1 to a count of the cluster that expires, and returns the count. The call that returns 1
   * starts a window, after which the count is deleted. A rate limit needs only this call:
   *
   * <pre>{@code
   * gossip.increment("rate:" + user, 60_000).map(count -> count <= 100)
   * }</pre>
   *
   * <p>The call is atomic and linearizable. Its names are separate from those of {@link
   * SharedData#getCounter}.
   *
   * @param ttlMillis the length of the window, at least 1; ignored while a window is open
   * @return fails like a write to a map, and with {@code IllegalStateException} if this share is
   *     closed, or if the member has no shared data
   * @since 0.9.0
   */
  public Future<Long> increment(String name, long ttlMillis) {
    Objects.requireNonNull(name, "name");
    if (ttlMillis < 1) {
      throw new IllegalArgumentException("ttlMillis must be at least 1, was " + ttlMillis);
    }
    return Contexts.onCurrent(
        vertx,
        Future.succeededFuture().compose(_ -> share.member().data().increment(name, ttlMillis)));
  }

  /**
   * Runs a job once in the cluster for each multiple of the period since the epoch, so a daily job
   * runs at midnight UTC. Call it in every verticle instance that may run the job:
   *
   * <pre>{@code
   * gossip.schedule("clean-up", Duration.ofHours(1), (due, token) -> store.cleanUp(due))
   * }</pre>
   *
   * <p>The job runs on the context of one of these callers. Runs do not overlap, unless a member
   * that was declared failed continues its own. One late run replaces the due times that pass
   * during an outage or a long run. A run is repeated if its member crashes, or stops before the
   * run has succeeded; a graceful stop waits 20 s for it. Any other failure is a health finding,
   * and is not repeated.
   *
   * @param name identifies the job in the cluster, 1 to 200 bytes. Shared data keeps a small record
   *     for each name
   * @param period 1 ms to 3,650 days, in whole milliseconds
   * @return the offer to run the job, which ends when it is closed, with the calling verticle, and
   *     with Vert.x. Fails with {@code IllegalStateException} if this share is closed, or if the
   *     member has no shared data
   * @since 0.9.0
   */
  public Future<Registration> schedule(String name, Duration period, ScheduledJob job) {
    Objects.requireNonNull(period, "period");
    if (period.compareTo(Duration.ofMillis(1)) < 0 || period.compareTo(MAX_PERIOD) > 0) {
      throw OptionRule.broken(
          "period", "be between 1 ms and " + MAX_PERIOD.toDays() + " days", period);
    }
    return offer(name, Schedule.every(period.toMillis()), job);
  }

  /**
   * Like {@link #schedule(String, Duration, ScheduledJob)}, with a function for the due times.
   *
   * @param next returns the first due time after its argument, or {@code null} if there is none.
   *     The argument can be in the past. The function is called on any thread, and must not block.
   *     If it throws or returns no later time, this call fails, or afterwards health reports it
   * @since 0.9.0
   */
  public Future<Registration> schedule(
      String name, Function<Instant, @Nullable Instant> next, ScheduledJob job) {
    return offer(name, Schedule.of(Objects.requireNonNull(next, "next")), job);
  }

  private Future<Registration> offer(String name, Schedule schedule, ScheduledJob job) {
    OptionRule.bytes("name", Objects.requireNonNull(name, "name"), MAX_JOB_NAME_BYTES);
    Objects.requireNonNull(job, "job");
    return Future.succeededFuture()
        .compose(
            _ -> {
              MemberClock clock = share.member().data().clock();
              schedule.after(clock.now()); // A broken function should fail the deployment.
              return JobOffer.open(vertx, address, clock, name, schedule, job);
            });
  }

  /**
   * Serves the dashboard under a path of the application's router. All callers share one dashboard,
   * which ends with the member. Add catch-all routes only after the result has completed.
   *
   * <p>Every client of the application can reach the dashboard, but only its health checks and
   * static files are public. The rest requires the owner token or a login. The member's web options
   * apply, except {@code host}, {@code port} and those for TLS.
   *
   * @param path a literal path such as {@code /gossip}
   */
  public Future<GossipDashboard> mount(Router router, String path) {
    Context caller = vertx.getOrCreateContext();
    return whileDeployed(caller, share.dashboard()).map(dashboard -> dashboard.mount(router, path));
  }

  /**
   * Like {@link #mount(Router, String)}, but the application's own login opens the dashboard, so it
   * needs no token, users file or sticky sessions. Add the authentication handler first:
   *
   * <pre>{@code
   * var roles = Map.of("admin", DashboardRole.ADMIN, "support", DashboardRole.READER);
   * router.route("/gossip/*").handler(login); // any AuthenticationHandler
   * return Gossip.start(vertx)
   *     .compose(gossip -> gossip.mount(router, "/gossip", user -> roles.get(user.subject())));
   * }</pre>
   *
   * <p>An authentication handler loads no authorizations. To decide by {@code
   * Authorization.match(user)}, first call your {@code AuthorizationProvider} in another handler.
   *
   * @param roles returns the role of a request's user, or {@code null} to deny access
   * @see GossipDashboard#mount(Router, String, Function)
   */
  public Future<GossipDashboard> mount(
      Router router, String path, Function<User, @Nullable DashboardRole> roles) {
    Context caller = vertx.getOrCreateContext();
    return whileDeployed(caller, share.dashboard())
        .map(dashboard -> dashboard.mount(router, path, roles));
  }

  /**
   * Ends this share. If it is the last, the result completes once the member has left and its store
   * is closed. The cluster manager's member and a fake keep running. Further calls have no effect.
   */
  public Future<Void> close() {
    Future<Void> closed = share.close();
    return closed.isComplete() ? closed : Contexts.after(vertx.getOrCreateContext(), closed);
  }

  /** Completes on the caller's context, unless its verticle ends before or during the switch. */
  private static <T> Future<T> whileDeployed(Context caller, Future<T> result) {
    return Contexts.after(caller, Contexts.unlessEnded(caller, result))
        .compose(arrived -> Contexts.unlessEnded(caller, result));
  }
}
