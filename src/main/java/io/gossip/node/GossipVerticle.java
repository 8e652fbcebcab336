package io.gossip.node;

import io.gossip.bus.Addresses;
import io.gossip.bus.FailureCode;
import io.gossip.bus.LocalBus;
import io.gossip.bus.MemberJson;
import io.gossip.bus.RecoverRequest;
import io.gossip.bus.Recovery;
import io.gossip.bus.internal.Contexts;
import io.gossip.bus.internal.LocalMember;
import io.gossip.bus.internal.ModuleCheck;
import io.gossip.bus.internal.Shutdown.PeerSteps;
import io.gossip.bus.internal.Shutdown.Reason;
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
  private LocalMember member;
  private Runnable detach;

  @Override
  public Future<?> start() {
    Contexts.requireOpen(context, "peer");
    options = options == null ? new GossipOptions(config()) : options;
    Addresses addresses = new Addresses(options.getAddress());
    LocalBus bus = new LocalBus(vertx);
    // The address is gossip.members, unless the options set another prefix.
    NodeListener publish = event -> bus.publish(addresses.members(), MemberJson.encode(event));
    SocketAndTimer owned = new SocketAndTimer(vertx);
    node = new GossipNode(vertx, options, publish, userState, new MonotonicClock(), owned);
    return Contexts.unlessEnded(
        context, RelayClaim.takeOver(context, options).compose(free -> open(bus, addresses)));
  }

  /** The node opens these when it starts, and closes them after it has announced its leave. */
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
    public void startTimer(long delayMillis, long periodMillis, Runnable tick) {
      // Vert.x runs each tick on a duplicate context; listeners expect the node's own.
      Context context = vertx.getOrCreateContext();
      timer =
          vertx.setPeriodic(
              delayMillis, periodMillis, id -> context.runOnContext(now -> tick.run()));
    }

    @Override
    public Future<Void> closeSocket() {
      return socket == null ? Future.succeededFuture() : socket.close();
    }

    @Override
    public void cancelTimer() {
      vertx.cancelTimer(timer);
    }
  }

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

  /** Connects the node to its member, the event bus and the store, and starts it. */
  private Future<Void> open(LocalBus bus, Addresses addresses) {
    member = LocalMember.of(vertx, addresses.prefix());
    service = new BusService(context, addresses, node, member);
    detach =
        member.attach(node.calls(), node::inStep, service::status).orElseThrow(this::addressInUse);
    Contexts.onUndeploy(context, this::release);
    listeners.forEach(node::listen);
    node.member(member);
    ProcessWatch.start(context, member.monitoring(), node::name);
    ModuleCheck.report(context, member.monitoring());
    PeerSetup setup = new PeerSetup(options, options.isStorage() ? bus : null);
    return service.open().compose(served -> node.start(memory(bus, addresses), setup));
  }

  /** Vert.x would alternate the requests between two peers with one address. */
  private IllegalStateException addressInUse() {
    return new IllegalStateException(
        "another peer already uses the event bus address "
            + options.getAddress()
            + " in this Vert.x instance; set address to run several peers, or deploy"
            + " GossipVerticle only once (one instance)");
  }

  private Future<Void> release() {
    // The service publishes its last events before the store learns of the peer's end.
    Future<Void> closed = service.close();
    detach.run();
    return closed;
  }

  private SavedStateLoader memory(LocalBus bus, Addresses addresses) {
    Optional<Remembered> nothing = Optional.of(Remembered.NOTHING);
    if (!options.isStorage()) {
      return name -> Future.succeededFuture(nothing);
    }
    Store store =
        new Store(vertx, bus, addresses, options.isSigned() && options.getSigningKey() == null);
    return name ->
        store.open(name).onSuccess(found -> member.monitoring().storeMissed(found.equals(nothing)));
  }

  /**
   * Waits for singletons and keyed services to stop, leaves the cluster within the leave timeout,
   * then releases all resources.
   */
  @Override
  public Future<?> stop() {
    return member.stop(
        vertx, Reason.UNDEPLOY, new PeerSteps(member::handOverData, node::leave, this::release));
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
    service.recovery.handler(handler);
  }

  /**
   * Sets the code that reports this node's shared data for {@code gossip.cluster}, given a name
   * filter. The cluster manager calls this after deployment.
   *
   * @hidden
   */
  public void sharedDataHandler(Function<String, Future<JsonObject>> handler) {
    service.cluster.handler(handler);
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
}
