package io.gossip.app;

import io.gossip.assembly.LocalMember;
import io.gossip.assembly.MemberData;
import io.gossip.composition.Composition;
import io.gossip.config.member.Configuration;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.isolation.Contexts;
import io.gossip.member.internal.SomeNames;
import io.gossip.node.GossipVerticle;
import io.gossip.shareddata.DataVerticle;
import io.gossip.web.GossipDashboard;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.SharedData;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of a member, which lasts until its last user has left or one of its verticles is
 * undeployed. Confined to its context.
 */
final class SharedMember {
  private static final Logger LOG = LoggerFactory.getLogger(Gossip.class);

  /** The member must leave before the process is killed, usually 30 s after SIGTERM. */
  private static final long MAX_USERS_WAIT_SECONDS = 10;

  private static final int MAX_LISTED_LOCKS = 20;

  private static final String UNDEPLOYED = "The member was undeployed; call Gossip.start again";

  private static final String NO_DATA =
      "This member has no shared data. Set the options sharedData (disk or memory) and"
          + " expectNodes, or pass an Agreement to Gossip.start";

  private final Context context;
  private final Vertx vertx;
  private final Configuration configuration;
  private final boolean managed;
  private final Composition parts;
  private final HeldLocks locks = new HeldLocks();
  private final Promise<Void> unused = Promise.promise();
  private Future<Void> started = Future.succeededFuture();
  private @Nullable Future<GossipDashboard> mounted;
  private @Nullable Future<Void> ended;
  private @Nullable Future<?> usersStopped;
  private int users;

  /** A managed member deploys nothing, because the cluster manager runs its verticles. */
  SharedMember(Context context, Configuration configuration, boolean managed) {
    this.managed = managed;
    this.context = context;
    this.vertx = context.owner();
    this.configuration = configuration;
    this.parts = new Composition(vertx, configuration.address()).closeAfter(this::awaitUsers);
  }

  void startAfter(Future<Void> predecessor) {
    started = Contexts.after(context, predecessor).compose(free -> start());
  }

  Future<Void> started() {
    return started;
  }

  /** Returns the action that releases the hold. */
  Runnable holdDeliveries() {
    return LocalMember.of(vertx, configuration.address()).deliveryHolds().hold();
  }

  boolean ended() {
    return ended != null && ended.isComplete();
  }

  /** Completes on any thread once a verticle of the member begins to stop. */
  Future<Void> partStopping() {
    return parts.partStopping();
  }

  boolean available() {
    return users > 0 && !started.failed() && !partStopping().isComplete() && !fakeClosed();
  }

  private boolean fakeClosed() {
    return FakeConfiguration.isFake(configuration)
        && !LocalMember.of(vertx, configuration.address()).fake();
  }

  SharedMember addUser(Configuration wanted) {
    OptionConflicts.check(configuration, wanted, managed);
    users++;
    return this;
  }

  Future<Void> removeUser() {
    if (--users > 0) {
      return Future.succeededFuture();
    }
    unused.tryComplete();
    // A closing Vert.x stops the parts, possibly after this hook.
    return Contexts.closing(vertx) ? Future.succeededFuture() : end();
  }

  /**
   * Stops whatever still runs. The end of a part does not call this: a framework that undeploys one
   * verticle after another would fail on those that had disappeared.
   */
  Future<Void> end() {
    if (ended == null) {
      ended =
          Contexts.after(context, started)
              .compose(running -> closeDashboard())
              .transform(closed -> parts.stop());
    }
    return ended;
  }

  Future<GossipDashboard> dashboard() {
    if (!available()) {
      throw new IllegalStateException(UNDEPLOYED);
    }
    if (mounted == null
        || mounted.failed()
        || (mounted.succeeded() && !mounted.result().running())) {
      mounted = GossipDashboard.create(vertx, DashboardOptions.mounted(configuration));
    }
    return mounted;
  }

  private Future<Void> start() {
    if (FakeConfiguration.isFake(configuration)) {
      return Future.succeededFuture(); // The test starts and closes the fake.
    }
    // A second store, however briefly it ran, would receive half of that peer's writes.
    if (LocalMember.of(vertx, configuration.address()).calls() != null) {
      throw new IllegalStateException(
          "A GossipVerticle already uses the event bus address "
              + configuration.address()
              + "; use either Gossip.start or your own deployment, or set another address");
    }
    UnusedSettings.warning(configuration).ifPresent(LOG::warn);
    GossipClusterOptions options = configuration.options();
    LOG.info(configuration.source().summary(options.getGossip()));
    if (options.getStorage() == null && options.getGossip().isStorage()) {
      LOG.info(
          "No store is configured; set storage.file or GOSSIP_DB to keep members and their history");
    }
    if (configuration.sharesData()) {
      DataVerticle peer = new DataVerticle(options, configuration.agreement());
      // This peer waits for its data and its join, and the liveness check must pass meanwhile.
      parts.peer(peer, peer.extraStopMillis()).dashboardFirst();
    } else {
      parts.peer(new GossipVerticle(options.getGossip()));
    }
    return parts
        .store(options.getStorage())
        .dashboard(DashboardOptions.ownPort(configuration))
        .start();
  }

  /** May be called on any thread once the member has started. */
  SharedData sharedData() {
    return managed ? vertx.sharedData() : new MemberSharedData(vertx, data(), locks);
  }

  /**
   * May be called on any thread once the member has started.
   *
   * @throws IllegalStateException if the member has no shared data
   */
  MemberData data() {
    LocalMember local = LocalMember.of(vertx, configuration.address());
    return local
        .data()
        .filter(_ -> !local.lacksSharedData())
        .orElseThrow(
            () -> new IllegalStateException(partStopping().isComplete() ? UNDEPLOYED : NO_DATA));
  }

  private Future<Void> closeDashboard() {
    return mounted == null ? Future.succeededFuture() : mounted.compose(GossipDashboard::close);
  }

  /** Called by each part on its own thread, when Vert.x closes. */
  private Future<?> awaitUsers() {
    return Contexts.after(context, Future.succeededFuture()).compose(_ -> usersStopped());
  }

  /** Any verticle may use the member, even if only {@code main} or a sibling has a share. */
  private Future<?> usersStopped() {
    if (usersStopped == null) {
      // A member that was already ending has no users, and a verticle may be waiting for its end.
      Future<?> verticles =
          ended == null ? Composition.applicationEnded(vertx) : Future.succeededFuture();
      usersStopped =
          Contexts.after(context, Future.join(unused.future(), verticles))
              .timeout(MAX_USERS_WAIT_SECONDS, TimeUnit.SECONDS)
              .onFailure(_ -> warnOfRunningVerticle());
    }
    return usersStopped;
  }

  private void warnOfRunningVerticle() {
    List<String> held = locks.names();
    LOG.warn(
        "Leaving the cluster although a verticle has not stopped within {} s{}",
        MAX_USERS_WAIT_SECONDS,
        held.isEmpty()
            ? ""
            : ". Other members can now take the locks that it may still use: "
                + SomeNames.of(held, MAX_LISTED_LOCKS));
  }
}
