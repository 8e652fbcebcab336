package io.gossip.node.runtime;

import io.gossip.assembly.AttachedPeer;
import io.gossip.assembly.LocalMember;
import io.gossip.assembly.MemberCalls;
import io.gossip.assembly.shutdown.Shutdown.PeerSteps;
import io.gossip.assembly.shutdown.Shutdown.Reason;
import io.gossip.bus.Recovery;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.PeerStatus;
import io.gossip.bus.internal.RecoverRequest;
import io.gossip.isolation.Contexts;
import io.gossip.monitoring.ModuleCheck;
import io.gossip.node.GossipOptions;
import io.gossip.node.process.ProcessWatch;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Connects the node of a {@code GossipVerticle} to its member, the event bus and the store. */
@NullMarked
public final class DeployedPeer implements AttachedPeer {
  private final Context context;
  private final Vertx vertx;
  private final GossipOptions options;
  private final Addresses addresses;
  private final GossipNode node;
  private final LocalMember member;
  private final BusService service;
  private Runnable detach = () -> {};
  private Runnable disconnect = () -> {};

  /** Takes a node that has not started, on the context of its verticle. */
  public DeployedPeer(Context context, GossipOptions options, GossipNode node) {
    this.context = context;
    this.vertx = context.owner();
    this.options = options;
    this.addresses = new Addresses(options.getAddress());
    this.node = node;
    this.member = LocalMember.of(vertx, addresses.prefix());
    this.service = new BusService(context, addresses, node, member);
  }

  public Future<Void> start() {
    detach = member.attach(this).orElseThrow(this::addressInUse);
    disconnect = ServicePeer.connect(node, member);
    Contexts.onUndeploy(context, this::release);
    ExtendedPeer.deploying(context).ifPresent(extended -> extended.attach(this));
    node.member(member);
    ProcessWatch.start(context, member.monitoring(), node::name);
    ModuleCheck.report(context, member.monitoring());
    LocalBus bus = new LocalBus(vertx);
    PeerSetup setup = new PeerSetup(options, options.isStorage() ? bus : null);
    return service.open().compose(served -> node.start(memory(bus), setup));
  }

  /** Vert.x would alternate the requests between two peers with one address. */
  private IllegalStateException addressInUse() {
    return new IllegalStateException(
        "another peer already uses the event bus address "
            + options.getAddress()
            + " in this Vert.x instance; set address to run several peers, or deploy"
            + " GossipVerticle only once (one instance)");
  }

  private SavedStateLoader memory(LocalBus bus) {
    Optional<Remembered> nothing = Optional.of(Remembered.NOTHING);
    if (!options.isStorage()) {
      return name -> Future.succeededFuture(nothing);
    }
    Store store =
        new Store(vertx, bus, addresses, options.isSigned() && options.getSigningKey() == null);
    return name ->
        store.open(name).onSuccess(found -> member.monitoring().storeMissed(found.equals(nothing)));
  }

  public Future<Void> stop() {
    return member.stop(
        vertx, Reason.UNDEPLOY, new PeerSteps(member::handOverData, node::leave, this::release));
  }

  private Future<Void> release() {
    // The service publishes its last events before the store learns of the peer's end.
    Future<Void> closed = service.close();
    disconnect.run();
    detach.run();
    return closed;
  }

  public GossipNode node() {
    return node;
  }

  @Override
  public MemberCalls calls() {
    return node.calls();
  }

  @Override
  public Future<Void> inStep() {
    return node.inStep();
  }

  @Override
  public Future<PeerStatus> status() {
    return service.status();
  }

  @Override
  public Future<Void> abort() {
    return node.close();
  }

  /** Sets the code that executes {@code gossip.recover} on this member. */
  public void recoveryHandler(Function<RecoverRequest, Future<Recovery>> handler) {
    service.recovery.handler(handler);
  }

  /** Sets the code that reports shared data for {@code gossip.cluster}, given a name filter. */
  public void sharedDataHandler(Function<String, Future<JsonObject>> handler) {
    service.cluster.handler(handler);
  }

  /** Sets the code that executes {@code gossip.snapshot} and {@code gossip.decommission}. */
  public void sharedDataAdmin(SharedDataAdmin admin) {
    service.sharedDataAdmin(admin);
  }
}
