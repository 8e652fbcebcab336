package io.gossip.integration.cluster;

import io.gossip.assembly.LocalMember;
import io.gossip.assembly.shutdown.Shutdown.PeerSteps;
import io.gossip.assembly.shutdown.Shutdown.Reason;
import io.gossip.composition.Composition;
import io.gossip.config.member.ClusterVariables;
import io.gossip.config.member.ConfigFile;
import io.gossip.config.member.Configuration;
import io.gossip.integration.cluster.eventbus.BusProbe;
import io.gossip.integration.cluster.eventbus.BusSecurity;
import io.gossip.integration.cluster.eventbus.BusTls;
import io.gossip.integration.cluster.eventbus.ContextualNodeListener;
import io.gossip.integration.cluster.eventbus.NodeLookup;
import io.gossip.isolation.Contexts;
import io.gossip.isolation.Workers;
import io.gossip.monitoring.Monitoring;
import io.gossip.node.process.ProcessWatch;
import io.gossip.shareddata.DataOptions;
import io.gossip.shareddata.nodes.InnerPeer;
import io.vertx.core.Completable;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBusOptions;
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
import io.vertx.core.transport.Transport;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Vert.x cluster manager based on gossip:
 *
 * <pre>{@code
 * Vertx.builder()
 *     .withClusterManager(new GossipClusterManager(options))
 *     .buildClustered()
 * }</pre>
 *
 * <p>Each node publishes its event bus subscriptions, which are removed when it leaves or fails.
 * Cluster-wide maps, locks and counters require MicroRaft on the class path, or an {@link
 * Agreement}. With MicroRaft and no agreement, the start fails unless {@linkplain
 * GossipClusterOptions#setSharedData sharedData} is set. High availability ({@code
 * VertxOptions.setHAEnabled}) is not supported; use {@code GossipClient.singleton} instead.
 *
 * <p>Beyond loopback, the event bus needs {@linkplain GossipClusterOptions#setEventBus mutual TLS
 * or the choice of a plain bus}.
 *
 * <p>The peer runs in a separate Vert.x instance, so the node remains a member when the application
 * blocks its event loops, and leaves only after its last consumer is unregistered. Each manager
 * serves one Vert.x instance.
 */
public final class GossipClusterManager implements ClusterManager {
  private static final Logger LOG = LoggerFactory.getLogger(GossipClusterManager.class);

  private final Supplier<Configuration> configuration;
  private final Supplier<@Nullable ClusteredBusOptions> busSection;
  private final LocalMember member = new LocalMember();
  private final Monitoring monitoring = member.monitoring();
  private volatile @Nullable Agreement agreement;
  private volatile @Nullable Transport peerTransport;
  private @Nullable Vertx application;
  private volatile @Nullable VertxBootstrap bootstrap;
  private @Nullable RegistrationListener selector;
  private @Nullable NodeListener listener;
  private volatile @Nullable ClusterNode node;
  private volatile @Nullable ManagedRelay relay;

  /** User events and messages wait from the join until the relay can pass them on. */
  private final Runnable releaseDeliveries = member.deliveryHolds().hold();

  /**
   * Reads the options from the file named by the system property {@code vertx.gossip.config}, or
   * from {@code vertx-gossip.json}, {@code .yaml} or {@code .yml} on the class path. Uses the
   * defaults if there is no such file. The {@code GOSSIP_*} environment variables override both.
   */
  public GossipClusterManager() {
    configuration = () -> ConfigFile.read(System.getenv());
    busSection = () -> ConfigFile.eventBus(System.getenv());
  }

  /** Uses a copy of the given options, and ignores the environment. */
  public GossipClusterManager(GossipClusterOptions options) {
    GossipClusterOptions copy = new GossipClusterOptions(options);
    busSection = copy::getEventBus;
    configuration =
        () -> {
          ClusterVariables.warnIfIgnored(
              copy, System.getenv(), "new GossipClusterManager() without arguments");
          return Configuration.of(copy);
        };
  }

  private GossipClusterManager(Supplier<Configuration> configuration) {
    this.configuration = configuration;
    busSection = () -> null;
  }

  /** Creates a manager whose join fails with this message. */
  static GossipClusterManager refusing(String message) {
    return new GossipClusterManager(
        () -> {
          throw new IllegalStateException(message);
        });
  }

  /**
   * Returns the manager of a clustered Vert.x instance, such as one that a launcher has created.
   *
   * @throws IllegalArgumentException if the instance is not clustered by this kind of manager
   */
  public static GossipClusterManager of(Vertx vertx) {
    ClusterManager manager = ((VertxInternal) vertx).clusterManager();
    if (manager instanceof GossipClusterManager gossip) {
      return gossip;
    }
    throw new IllegalArgumentException(
        manager == null
            ? "This Vert.x instance is not clustered; use buildClustered() or the launcher option"
                + " -cluster"
            : "This Vert.x instance is clustered by "
                + manager.getClass().getName()
                + ", not by GossipClusterManager; set the system property "
                + ConfigFile.PROPERTY
                + " and remove the other manager");
  }

  /**
   * Sets the backend for cluster-wide maps, locks and counters, such as a {@link
   * PostgresAgreement}. Call this before the node starts.
   */
  public GossipClusterManager agreement(Agreement own) {
    agreement = own;
    return this;
  }

  /**
   * Sets the transport of the peer's Vert.x instance, through which the demo injects its faults.
   *
   * @hidden
   */
  @SuppressWarnings("InvalidBlockTag") // Javadoc allows @hidden on methods.
  public void peerTransport(Transport transport) {
    peerTransport = transport;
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
    return new GossipRelay(node().peer(), node().callbacks(), node().data());
  }

  InnerPeer peer() {
    return node().peer();
  }

  /**
   * A readiness check for deployments: whether older nodes may now be stopped. Call it repeatedly.
   * It becomes true once this node has reached the event bus of another node (unless no other node
   * is known to work), the Raft group has all its voters, and this node or a newer one holds a
   * copy, which the first call requests. If no group exists and {@code dataId} is not set, {@code
   * expectNodes} nodes other than clients must be present instead.
   *
   * <p>Unlike {@code /health/ready}, it does not prove that this node has joined others. It is
   * false while the node {@linkplain GossipClusterOptions#setTakeoverDelayMillis waits for its
   * seeds}, but that wait ends after the delay, or at once if all seeds refuse connections. Set
   * {@code expectNodes} to keep a node with a mistyped seed from becoming ready alone.
   *
   * <p>Once true, it stays so while the node is a member, its host has its address and Vert.x has
   * not begun to close. A later loss of the quorum therefore does not take every node out of
   * service.
   */
  public Future<Boolean> ready() {
    if (!isActive()
        || relay == null
        || monitoring.stopping()
        || peer().node().addressLost()
        || seeking()) {
      return Future.succeededFuture(false);
    }
    // A node that is cut off must not ask for a copy of the data either.
    return onCallersContext(node().monitor().ready())
        .compose(reached -> reached ? node().data().ready() : Future.succeededFuture(false));
  }

  private boolean seeking() {
    return monitoring
            .seedSearch()
            .remainingMillis(monitoring.now(), node().peer().options().getTakeoverDelayMillis())
        > 0;
  }

  private <T> Future<T> onCallersContext(Future<T> result) {
    return result.isComplete()
        ? result
        : Contexts.onCurrent(Objects.requireNonNull(application, "init"), result);
  }

  /**
   * Removes this node from the Raft group before it is shut down permanently. Other nodes take over
   * its copy of the maps, locks and counters, and the copy in its data directory is deleted. The
   * node can still use shared data. Fails if the handover does not finish within {@code
   * handoverMillis}.
   *
   * <p>Only a node with a data directory needs this call. It keeps its seat when it merely closes.
   */
  public Future<Void> decommission() {
    ClusterNode joined = node;
    return joined == null ? Future.succeededFuture() : joined.data().decommission();
  }

  /** Installs this manager only if it is configured and no other manager is set. */
  @Override
  public void init(VertxBootstrap bootstrap) {
    if (bootstrap.clusterManager() == null && ConfigFile.exists()) {
      bootstrap.clusterManager(this);
    }
  }

  /**
   * Sets up TLS for the event bus, before Vert.x creates it. Vert.x passes its options to service
   * providers, but not to a cluster manager.
   */
  void prepare(VertxBootstrap starting) {
    bootstrap = starting.options(BusSecurity.secure(starting.options(), busSection.get()));
  }

  /** Includes the changes of later service providers. */
  private @Nullable EventBusOptions busOptions() {
    VertxBootstrap started = bootstrap;
    return started == null ? null : started.options().getEventBusOptions();
  }

  @Override
  public void init(Vertx vertx) {
    application = vertx;
    monitoring.stopsWith(vertx);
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
      listen(joined);
    }
  }

  private void listen(ClusterNode joined) {
    NodeListener given = listener;
    Vertx vertx = application;
    joined
        .nodes()
        .listener(
            given == null || vertx == null
                ? given
                : new ContextualNodeListener(Contexts.detached(vertx), given));
  }

  /** Starts the peer and joins the cluster. Vert.x then starts the event bus. */
  @Override
  public void join(Completable<Void> done) {
    RegistrationListener updated = Objects.requireNonNull(selector, "registrationListener");
    Future.succeededFuture()
        .map(start -> configuration.get())
        .compose(settings -> join(settings, updated))
        .compose(
            joined -> {
              node = joined;
              listen(joined);
              Future<Void> started =
                  joined.data().startAgreement(Objects.requireNonNull(application, "init"), this);
              ProcessWatch.addEventLoops(
                  Objects.requireNonNull(application, "init"),
                  monitoring,
                  joined.peer().node().name());
              monitoring.sections().add(joined.monitor()::addTo);
              monitoring.addReadiness(joined.monitor()::readiness);
              return started.map(joined);
            })
        .compose(joined -> joined.peer().call(() -> readCertificates(joined)))
        .onComplete(done);
  }

  private Future<ClusterNode> join(Configuration configuration, RegistrationListener updated) {
    Vertx vertx = Objects.requireNonNull(application, "init");
    configuration.source().warnOfUnreadFiles();
    LOG.info(configuration.source().summary(configuration.options().getGossip()));
    BusSecurity.check(vertx, configuration.options(), busOptions());
    member.registerIn(vertx, configuration.address());
    Agreement own = agreement;
    DataOptions.checkForManager(configuration.options(), own != null);
    configuration.withAgreement(own == null ? null : () -> own).registerForManager(vertx);
    return ClusterNode.join(configuration.options(), updated, member, vertx, own, peerTransport);
  }

  private Future<Void> readCertificates(ClusterNode joined) {
    EventBusOptions options = busOptions();
    if (options == null || !options.isSsl()) {
      return Future.succeededFuture();
    }
    Vertx vertx = Objects.requireNonNull(application, "init");
    return Workers.FILES
        .run(joined.peer().vertx(), () -> BusTls.read(vertx, options))
        .onSuccess(joined.monitor()::use)
        .onFailure(
            cause -> LOG.warn("Cannot check the event bus certificate: {}", cause.toString()))
        .<Void>mapEmpty()
        .otherwiseEmpty();
  }

  /** Leaves the cluster and stops the peer. Vert.x also calls this after a failed join. */
  @Override
  public void leave(Completable<Void> done) {
    ClusterNode joined = node;
    if (joined == null) {
      done.succeed();
    } else {
      Vertx vertx = Objects.requireNonNull(application, "init");
      // The event bus has closed, so the services of this instance can take no further step.
      member.withdrawFrom(vertx, joined.peer().addresses().prefix());
      PeerSteps steps =
          new PeerSteps(() -> handOver(joined), joined::leave, Future::succeededFuture);
      member.stop(vertx, Reason.UNDEPLOY, steps).onComplete(done);
    }
  }

  private Future<Void> handOver(ClusterNode joined) {
    ManagedRelay running = relay;
    Future<Void> stopped = running == null ? Future.succeededFuture() : running.close();
    return joined.data().handOver(stopped, joined.peer().options().getHandoverMillis());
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
    return joined == null ? null : joined.publicHost();
  }

  @Override
  public String getNodeId() {
    return node().id();
  }

  @Override
  public List<String> getNodes() {
    return node().nodes().busIds();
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
    Context context = vertx.getOrCreateContext();
    BusProbe probe =
        new BusProbe(context, Objects.requireNonNull(selector, "registrationListener"));
    Future.<Void>future(announced -> node().info(info, announced))
        .onFailure(done::fail)
        .onSuccess(
            announced -> {
              relay = starting;
              node().intercept(context, probe);
              starting
                  .startAfter(done::succeed)
                  .onComplete(ended -> releaseDeliveries.run())
                  .onSuccess(ready -> node().startProbes(probe))
                  .onFailure(
                      cause -> startFailed(vertx, "Cannot relay the peer to the event bus", cause))
                  .onSuccess(ready -> deployDashboard(vertx, node().peer()));
            });
  }

  /** An application that closes right after its start interrupts these steps harmlessly. */
  private static void startFailed(Vertx vertx, String message, Throwable cause) {
    if (!Contexts.closing(vertx)) {
      LOG.error(message, cause);
    }
  }

  private static void deployDashboard(Vertx vertx, InnerPeer peer) {
    new Composition(vertx, peer.addresses().prefix())
        .dashboard(peer.options().getWeb())
        .start()
        .onFailure(cause -> startFailed(vertx, "Cannot start the dashboard (option web)", cause));
  }

  @Override
  public @Nullable NodeInfo getNodeInfo() {
    return node().info();
  }

  @Override
  public void getNodeInfo(String id, Completable<NodeInfo> done) {
    Future<NodeInfo> info = NodeLookup.find(node().peer(), node().nodes(), id);
    // Vert.x binds its new connection to the current context. That must be neither the peer's, nor
    // that of a held message, which may be blocked or undeployed.
    boolean here = info.failed() || (info.succeeded() && !node().callbacks().isCurrent());
    info.onComplete(here ? done : node().callbacks().to(done));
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
    node().registrations(address, done);
  }

  @Override
  public <K, V> void getAsyncMap(String name, Completable<AsyncMap<K, V>> done) {
    node().data().<K, V>map(name).onComplete(done);
  }

  @Override
  public void getLockWithTimeout(String name, long timeout, Completable<Lock> done) {
    node().data().lock(name, timeout).onComplete(done);
  }

  @Override
  public void getCounter(String name, Completable<Counter> done) {
    node().data().counter(name).onComplete(done);
  }

  /** Not supported. Only Vert.x high availability uses this method. */
  @Override
  public <K, V> Map<K, V> getSyncMap(String name) {
    throw new UnsupportedOperationException(
        "GossipClusterManager does not support Vert.x high availability, which requires a total"
            + " order of membership changes. Remove setHAEnabled(true) and use Kubernetes, systemd or"
            + " Nomad to restart failed processes");
  }

  private ClusterNode node() {
    ClusterNode joined = node;
    if (joined == null) {
      throw new IllegalStateException("This node has not joined its cluster yet");
    }
    return joined;
  }
}
