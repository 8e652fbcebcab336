package io.gossip.integration.cluster;

import io.gossip.node.GossipNode;
import io.gossip.web.WebOptions;
import io.gossip.web.WebVerticle;
import io.vertx.core.Completable;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxBootstrap;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.NodeListener;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Clusters the event bus of Vert.x by gossip, without a data grid:
 *
 * <pre>{@code
 * Vertx.builder()
 *     .withClusterManager(new GossipClusterManager(options))
 *     .buildClustered()
 * }</pre>
 *
 * <p>Each node tells the others what it consumes, and that is forgotten with the node. Cluster-wide
 * maps, locks and counters need agreement: by MicroRaft, if it is on the class path, or by an
 * {@link Agreement} of the application. High availability ({@code VertxOptions.setHAEnabled}) is
 * refused.
 *
 * <p>The peer runs in a small Vert.x of its own: an application that blocks its event loops stays a
 * member, and at the end the group is told after the last handler is gone. One manager serves one
 * Vert.x.
 */
public final class GossipClusterManager implements ClusterManager {
  private static final Logger LOG = LoggerFactory.getLogger(GossipClusterManager.class);

  /** The version that this library is tested with. */
  private static final String MICRORAFT = "0.9";

  /** The limit for a custom agreement to leave, and the margin on top of {@code handoverMillis}. */
  private static final long HAND_OVER_MILLIS = 3_000;

  private final @Nullable GossipClusterOptions given;
  private final List<Deployable> before = new ArrayList<>();
  private volatile @Nullable Agreement agreement;
  private @Nullable Vertx application;
  private @Nullable RegistrationListener selector;
  private @Nullable NodeListener listener;
  private volatile @Nullable ClusterNode node;
  private volatile @Nullable ManagedRelay relay;

  /**
   * With the options of the file that the system property {@code vertx.gossip.config} names, or of
   * {@code vertx-gossip.json} on the class path; without either, the defaults.
   */
  public GossipClusterManager() {
    given = null;
  }

  /** With these options. */
  public GossipClusterManager(GossipClusterOptions options) {
    given = new GossipClusterOptions(options);
  }

  /**
   * Deploys a verticle beside the peer and before it: {@code StorageVerticle}, which the peer asks
   * for its name and its memory.
   */
  public GossipClusterManager before(Deployable verticle) {
    before.add(verticle);
    return this;
  }

  /**
   * Keeps the cluster-wide maps, locks and counters elsewhere than in the nodes' memory, such as in
   * the application's own database. Before the start.
   */
  public GossipClusterManager agreement(Agreement own) {
    agreement = own;
    return this;
  }

  /**
   * A verticle that makes the peer's event bus API available in another Vert.x instance. The
   * clustered instance does not need it: the manager runs a relay there itself, and deploying this
   * verticle only waits for that relay.
   */
  public Deployable relay() {
    return new VerticleBase() {
      @Override
      public Future<?> start() {
        ManagedRelay running = relay;
        return running != null && vertx.equals(application)
            ? running.ready()
            : vertx.deployVerticle(newRelay());
      }
    };
  }

  private GossipRelay newRelay() {
    return new GossipRelay(node().peer(), () -> agreement);
  }

  /**
   * The peer by which this Vert.x is a member.
   *
   * @throws IllegalStateException before it has joined
   */
  public GossipNode peer() {
    return node().peer().node();
  }

  /**
   * A readiness check for deployments: whether older nodes may now be stopped. Call it repeatedly.
   * It becomes true once this node has joined and, if shared data is in use, the Raft group has all
   * its voters and this node or a newer one holds a copy, which the first call requests. It then
   * stays true while the node is a member, so that a later loss of the quorum does not take every
   * node out of service.
   */
  public Future<Boolean> ready() {
    if (!isActive() || relay == null) {
      return Future.succeededFuture(false);
    }
    return agreement instanceof RaftAgreement raft ? raft.ready() : Future.succeededFuture(true);
  }

  /** Offers itself only where it is configured: its jar must not take the place of another. */
  @Override
  public void init(VertxBootstrap bootstrap) {
    if (bootstrap.clusterManager() == null && ConfigFile.exists()) {
      bootstrap.clusterManager(this);
    }
  }

  @Override
  public void init(Vertx vertx) {
    application = vertx;
  }

  @Override
  public void registrationListener(RegistrationListener registrations) {
    selector = registrations;
  }

  @Override
  public void nodeListener(NodeListener nodes) {
    listener = nodes;
    ClusterNode joined = node;
    if (joined != null) {
      joined.nodes().listener(nodes);
    }
  }

  /** Starts the peer and joins the group; the event bus starts after it. */
  @Override
  public void join(Completable<Void> done) {
    RegistrationListener updated = Objects.requireNonNull(selector, "registrationListener");
    Future.succeededFuture()
        .map(start -> given == null ? ConfigFile.read() : given)
        .compose(options -> ClusterNode.join(options, before, updated))
        .map(
            joined -> {
              node = joined;
              if (listener != null) {
                joined.nodes().listener(listener);
              }
              agree(joined);
              joined
                  .peer()
                  .sharedDataHandler(filter -> SharedDataStatus.of(joined, agreement, filter));
              return joined;
            })
        .<Void>mapEmpty()
        .onComplete(done);
  }

  private void agree(ClusterNode joined) {
    Vertx vertx = Objects.requireNonNull(application, "init");
    Agreement own = agreement;
    if (own != null) {
      own.joined(vertx, this);
    } else if (RaftHost.ENGINE) {
      agreement = new RaftAgreement(vertx, joined.peer(), joined.raft());
    }
  }

  /** Tells the group, then ends the peer. Vert.x calls it after a failed join too. */
  @Override
  public void leave(Completable<Void> done) {
    ClusterNode joined = node;
    if (joined == null) {
      done.succeed();
    } else {
      Agreement used = agreement;
      ManagedRelay running = relay;
      Future<Void> stopped = running == null ? Future.succeededFuture() : running.stop();
      // An application's own may throw, too, and above all if it has never begun.
      stopped
          .transform(now -> used == null ? Future.succeededFuture() : used.leave())
          .timeout(
              HAND_OVER_MILLIS
                  + (used instanceof RaftAgreement
                      ? joined.peer().options().getHandoverMillis()
                      : 0),
              TimeUnit.MILLISECONDS)
          .transform(any -> joined.peer().leave())
          .onComplete(done);
    }
  }

  @Override
  public boolean isActive() {
    ClusterNode joined = node;
    return joined != null && joined.active();
  }

  @Override
  public @Nullable String clusterHost() {
    ClusterNode joined = node;
    return joined == null ? null : joined.peer().host();
  }

  @Override
  public @Nullable String clusterPublicHost() {
    ClusterNode joined = node;
    return joined == null ? null : joined.peer().node().address().host();
  }

  @Override
  public String getNodeId() {
    return node().id();
  }

  @Override
  public List<String> getNodes() {
    return node().nodes().ids();
  }

  @Override
  public void setNodeInfo(NodeInfo info, Completable<Void> done) {
    if (relay != null) {
      node().info(info, done);
      return;
    }
    // The first call is the last step in the start of the event bus.
    Vertx vertx = Objects.requireNonNull(application, "init");
    ManagedRelay starting = new ManagedRelay(vertx, node().peer(), newRelay());
    Future.<Void>future(announced -> node().info(info, announced))
        .onFailure(done::fail)
        .onSuccess(
            announced -> {
              relay = starting;
              starting
                  .startAfter(done::succeed)
                  .onFailure(
                      cause -> startFailed(vertx, "Cannot relay the peer to the event bus", cause))
                  .onSuccess(ready -> deployDashboard(vertx, node().peer()));
            });
  }

  /** An application that closes right after its start interrupts these steps harmlessly. */
  private static void startFailed(Vertx vertx, String message, Throwable cause) {
    if (!((VertxInternal) vertx).closeFuture().isClosed()) {
      LOG.error(message, cause);
    }
  }

  private static void deployDashboard(Vertx vertx, InnerPeer peer) {
    WebOptions web = peer.options().getWeb();
    if (web != null) {
      vertx
          .deployVerticle(
              () -> new WebVerticle(new WebOptions(web).setAddress(peer.addresses().prefix())),
              new DeploymentOptions())
          .onFailure(cause -> startFailed(vertx, "Cannot start the dashboard (option web)", cause));
    }
  }

  @Override
  public @Nullable NodeInfo getNodeInfo() {
    return node().info();
  }

  @Override
  public void getNodeInfo(String id, Completable<NodeInfo> done) {
    NodeInfo info = node().nodes().info(id);
    if (info == null) {
      done.fail(id + " is no node of this cluster, or has gone");
    } else {
      done.succeed(info);
    }
  }

  @Override
  public void addRegistration(String address, RegistrationInfo handler, Completable<Void> done) {
    node().add(address, handler, done);
  }

  @Override
  public void removeRegistration(String address, RegistrationInfo handler, Completable<Void> done) {
    node().remove(address, handler, done);
  }

  @Override
  public void getRegistrations(String address, Completable<List<RegistrationInfo>> done) {
    done.succeed(node().nodes().registrations(address));
  }

  @Override
  public <K, V> void getAsyncMap(String name, Completable<AsyncMap<K, V>> done) {
    agreed(agreement -> agreement.<K, V>map(name), "map " + name, "getLocalAsyncMap", done);
  }

  @Override
  public void getLockWithTimeout(String name, long timeout, Completable<Lock> done) {
    agreed(agreement -> agreement.lock(name, timeout), "lock " + name, "getLocalLock", done);
  }

  @Override
  public void getCounter(String name, Completable<Counter> done) {
    agreed(agreement -> agreement.counter(name), "counter " + name, "getLocalCounter", done);
  }

  private <T> void agreed(
      Function<Agreement, Future<T>> get, String what, String local, Completable<T> done) {
    Agreement used = agreement;
    if (used == null) {
      done.fail(
          new UnsupportedOperationException(
              "no cluster-wide "
                  + what
                  + ": add the dependency io.microraft:microraft:"
                  + MICRORAFT
                  + " to all nodes, or set an Agreement over your database. SharedData."
                  + local
                  + " serves one node"));
    } else {
      get.apply(used).onComplete(done);
    }
  }

  /** Only Vert.x' high availability asks for it. */
  @Override
  public <K, V> Map<K, V> getSyncMap(String name) {
    throw new UnsupportedOperationException(
        "GossipClusterManager offers no high availability, which needs all nodes to see each other"
            + " come and go in one order: remove setHAEnabled(true) and let Kubernetes, systemd or"
            + " Nomad start ended processes again");
  }

  private ClusterNode node() {
    ClusterNode joined = node;
    if (joined == null) {
      throw new IllegalStateException("this Vert.x has not joined its cluster");
    }
    return joined;
  }
}
