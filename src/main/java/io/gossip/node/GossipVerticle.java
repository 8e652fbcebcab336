package io.gossip.node;

import io.gossip.bus.Addresses;
import io.gossip.bus.FailureCode;
import io.gossip.bus.LocalBus;
import io.gossip.bus.RecoverRequest;
import io.gossip.bus.Recovery;
import io.gossip.bus.internal.LocalServices;
import io.gossip.bus.internal.Monitoring;
import io.gossip.bus.internal.PeerLifecycle;
import io.gossip.member.Bytes;
import io.gossip.node.process.ProcessWatch;
import io.gossip.node.stats.MonotonicClock;
import io.gossip.node.transport.NodeResources;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.datagram.DatagramSocket;
import io.vertx.core.datagram.DatagramSocketOptions;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a gossip peer and exposes it on the event bus. Deploy one instance per peer. Peers in the
 * same Vert.x instance need different values for the {@code address} option.
 *
 * <p>The verticle owns a {@link DatagramSocket}, which carries all probes and gossip, and a
 * periodic timer, which drives the protocol period. It publishes membership changes on {@code
 * gossip.members}.
 */
public final class GossipVerticle extends VerticleBase {
  private final UserState userState;
  private final List<NodeListener> listeners;
  private GossipOptions options;
  private GossipNode node;
  private BusService service;
  private RecoveryRequests recovery;
  private ClusterRequests cluster;
  private Runnable withdrawCalls = () -> {};

  /** Creates a verticle that reads its options from the deployment configuration. */
  public GossipVerticle() {
    this.userState = UserState.NONE;
    this.listeners = List.of();
  }

  /** Creates a verticle with the given options. The deployment configuration is ignored. */
  public GossipVerticle(GossipOptions options) {
    this(options, UserState.NONE);
  }

  /**
   * Creates a verticle that includes application state in push/pull exchanges. Requires the
   * memberlist dialect.
   */
  public GossipVerticle(GossipOptions options, UserState userState) {
    this(options, userState, List.of());
  }

  /**
   * Creates a verticle with listeners that are called directly, without going through the event
   * bus.
   */
  public GossipVerticle(GossipOptions options, List<NodeListener> listeners) {
    this(options, UserState.NONE, listeners);
  }

  /**
   * Creates a verticle with both application state and listeners.
   *
   * @param listeners receive the events published on the event bus, in order, on the node's context
   */
  public GossipVerticle(GossipOptions options, UserState userState, List<NodeListener> listeners) {
    this.options = new GossipOptions(options);
    this.userState = userState;
    this.listeners = List.copyOf(listeners);
  }

  @Override
  public Future<?> start() {
    if (options == null) {
      options = new GossipOptions(config());
    }
    Addresses addresses = new Addresses(options.getAddress());
    LocalBus bus = new LocalBus(vertx);
    BusListener listener = new BusListener(bus, addresses);
    node =
        new GossipNode(
            vertx, options, listener, userState, new MonotonicClock(), new SocketAndTimer(vertx));
    listeners.forEach(node::listen);
    listener.answerThrough(node);
    recovery = new RecoveryRequests(context, addresses, node);
    node.listen(recovery);
    cluster = new ClusterRequests(context, node);
    node.listen(cluster);
    RequestMessages older = new RequestMessages(context, bus, addresses, node);
    node.listen(older);
    Monitoring monitoring = Monitoring.of(vertx, addresses.prefix());
    DirectRequests direct = new DirectRequests(bus, addresses, node, older, monitoring);
    ProblemReports reports = new ProblemReports(monitoring, this::publishProblems);
    node.listen(reports);
    node.calls().serve(LocalServices.ENDPOINT, monitoring.services());
    node.monitoring(monitoring);
    vertx.setPeriodic(
        ProblemReports.CHECK_MILLIS, due -> reports.check(System.currentTimeMillis()));
    service = new BusService(vertx, bus, addresses, node, recovery, cluster, direct, reports);
    ProcessWatch.start(context, monitoring, node::name);
    return DeploymentHook.unlessReached(context, open(bus, addresses));
  }

  private Future<?> publishProblems(Bytes report) {
    return report.isEmpty()
        ? node.state().delete(ProblemReports.KEY)
        : node.state().setAll(Map.of(ProblemReports.KEY, report));
  }

  private PeerLifecycle lifecycle() {
    return PeerLifecycle.of(vertx, options.getAddress());
  }

  private Future<Void> open(LocalBus bus, Addresses addresses) {
    PeerSetup setup = new PeerSetup(options, options.isStorage() ? bus : null);
    return service
        .open()
        .onSuccess(served -> lifecycle().joinsWith(context, node::inStep))
        .compose(served -> RelayClaim.takeOver(context, options))
        .compose(served -> publishCalls(addresses))
        .compose(served -> node.start(memory(bus, addresses), setup))
        .recover(problem -> close().transform(closed -> Future.<Void>failedFuture(problem)));
  }

  private Future<Void> publishCalls(Addresses addresses) {
    withdrawCalls = node.calls().publish(vertx, addresses.prefix());
    return Future.succeededFuture();
  }

  private Future<Void> close() {
    withdrawCalls.run();
    Monitoring.of(vertx, options.getAddress()).storeMissed(false);
    return service.close();
  }

  private SavedStateLoader memory(LocalBus bus, Addresses addresses) {
    Optional<Remembered> nothing = Optional.of(Remembered.NOTHING);
    if (!options.isStorage()) {
      return name -> Future.succeededFuture(nothing);
    }
    Store store =
        new Store(vertx, bus, addresses, options.isSigned() && options.getSigningKey() == null);
    Monitoring monitoring = Monitoring.of(vertx, addresses.prefix());
    return name ->
        store.open(name).onSuccess(found -> monitoring.storeMissed(found.equals(nothing)));
  }

  /**
   * Waits for singletons and keyed services to stop, leaves the cluster within the leave timeout,
   * then releases all resources.
   */
  @Override
  public Future<?> stop() {

    return lifecycle().leave(node::leave).eventually(this::close);
  }

  /**
   * Sets the code that executes {@code gossip.recover} on this member. The cluster manager calls
   * this after deployment; applications use {@code GossipClient.recover()}.
   *
   * @hidden
   */
  public void recoveryHandler(Supplier<Future<Recovery>> handler) {
    recoverRequestHandler(
        request ->
            request.keep().isEmpty()
                ? handler.get()
                : Future.failedFuture(
                    FailureCode.CONFLICT.failure(
                        "Recovery refused: this member does not support keep")));
  }

  /**
   * Like {@link #recoveryHandler}, for code that can also keep the data that a request names.
   *
   * @hidden
   */
  public void recoverRequestHandler(Function<RecoverRequest, Future<Recovery>> handler) {
    recovery.handler(handler);
  }

  /**
   * Sets the code that reports this node's shared data for {@code gossip.cluster}, given a name
   * filter. The cluster manager calls this after deployment.
   *
   * @hidden
   */
  public void sharedDataHandler(Function<String, Future<JsonObject>> handler) {
    cluster.handler(handler);
  }

  /**
   * Sets the code that executes {@code gossip.snapshot} and {@code gossip.decommission}. The
   * cluster manager calls this after deployment.
   *
   * @hidden
   */
  public void sharedDataAdmin(SharedDataAdmin admin) {
    service.sharedDataAdmin(admin);
  }

  /** Returns the UDP and TCP listen port, or 0 before the verticle has started. */
  public int actualPort() {
    return node == null ? 0 : node.actualPort();
  }

  /** Returns the name of this peer, or {@code null} before the verticle has started. */
  public String name() {
    return node == null ? null : node.name();
  }

  /** Returns the underlying node, or {@code null} before the verticle has started. */
  public GossipNode node() {
    return node;
  }

  /**
   * The peer's socket and timer. The node opens them during {@link #start()} and closes them during
   * {@link #stop()}, after it has announced its leave. A standalone node uses this class too.
   */
  static final class SocketAndTimer implements NodeResources {
    private final Vertx vertx;
    private @Nullable DatagramSocket socket;
    private long timer = -1;

    SocketAndTimer(Vertx vertx) {
      this.vertx = vertx;
    }

    @Override
    public DatagramSocket openSocket(DatagramSocketOptions options) {
      socket = vertx.createDatagramSocket(options);
      return socket;
    }

    @Override
    public Future<Void> closeSocket() {
      return socket == null ? Future.succeededFuture() : socket.close();
    }

    @Override
    public void startTimer(long delayMillis, long periodMillis, Runnable tick) {
      // Vert.x runs each tick on a duplicate context; listeners expect the node's own.
      Context context = vertx.getOrCreateContext();
      timer =
          vertx.setPeriodic(
              delayMillis, periodMillis, id -> context.runOnContext(now -> tick.run()));
    }

    @Override
    public void cancelTimer() {
      vertx.cancelTimer(timer);
    }
  }
}
