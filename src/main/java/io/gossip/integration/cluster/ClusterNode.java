package io.gossip.integration.cluster;

import io.gossip.bus.VertxNode;
import io.gossip.bus.internal.LocalMember;
import io.gossip.integration.cluster.eventbus.BusAddress;
import io.gossip.integration.cluster.eventbus.BusMonitor;
import io.gossip.integration.cluster.eventbus.BusProbe;
import io.gossip.integration.cluster.eventbus.CallbackThread;
import io.gossip.integration.cluster.eventbus.ClusterNodes;
import io.gossip.integration.cluster.eventbus.Drain;
import io.gossip.integration.cluster.eventbus.InnerPeer;
import io.gossip.integration.cluster.eventbus.OwnRegistrations;
import io.gossip.integration.cluster.eventbus.Routing;
import io.gossip.integration.cluster.eventbus.SelectorUpdates;
import io.gossip.integration.cluster.eventbus.TransparentInterceptor;
import io.gossip.integration.cluster.replicated.DataDirectory;
import io.gossip.integration.cluster.replicated.InnerRaftPeer;
import io.gossip.integration.cluster.replicated.RaftHost;
import io.gossip.keyed.MinorityWait;
import io.gossip.member.Bytes;
import io.vertx.core.Completable;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.DeliveryContext;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.transport.Transport;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** This Vert.x instance as a cluster node, from its join to its leave. Thread-safe. */
final class ClusterNode {
  private final InnerPeer peer;
  private final ClusterNodes nodes;
  private final String id;
  private final String run;
  private final OwnRegistrations own;
  private final RaftHost raft;
  private final Routing routing;
  private final BusMonitor monitor;
  private final Drain drain;
  private final SelectorUpdates updates;
  private final CallbackThread callbacks;
  private final BusAddress address;
  private volatile @Nullable NodeInfo info;

  private ClusterNode(
      InnerPeer peer,
      ClusterNodes nodes,
      RaftHost raft,
      Routing routing,
      BusMonitor monitor,
      SelectorUpdates updates,
      CallbackThread callbacks,
      BusAddress address) {
    this.address = address;
    this.updates = updates;
    this.callbacks = callbacks;
    this.routing = routing;
    this.monitor = monitor;
    this.drain = new Drain(peer.options().getDrainMillis());
    this.raft = raft;
    this.peer = peer;
    this.nodes = nodes;
    peer.localMember().markClustered();
    this.run = peer.node().run();
    this.id = VertxNode.id(peer.node().name(), run);
    this.own = new OwnRegistrations(peer.vertx(), id, run, nodes, peer::write);
  }

  /**
   * Starts a peer and joins the cluster. The resulting node knows all other nodes. No future or
   * {@link Completable} of this class completes on the peer's event loop.
   *
   * @param before verticles to deploy in order, before the peer
   */
  static Future<ClusterNode> join(
      GossipClusterOptions options,
      List<Deployable> before,
      RegistrationListener selector,
      LocalMember member,
      @Nullable Transport transport) {
    CallbackThread callbacks = new CallbackThread("gossip-event-bus-callbacks");
    SelectorUpdates updates = new SelectorUpdates(selector, callbacks);
    // A thread of its own, so that a listener may wait for a registration or for the relay.
    ClusterNodes nodes = new ClusterNodes(updates, new CallbackThread("gossip-node-listener"));
    InnerRaftPeer raftPeer = new InnerRaftPeer();
    RaftHost raft =
        new RaftHost(
            raftPeer,
            nodes,
            options.toSettings(),
            new MinorityWait(options.getTakeoverDelayMillis(), member.monitoring()::seedSearch));
    Routing routing = new Routing(nodes, options.getMaxAvoidedPercent());
    BusAddress address = new BusAddress();
    BusMonitor monitor = new BusMonitor(nodes, member.monitoring());
    InnerPeer peer =
        new InnerPeer(
            options, List.of(routing, monitor, nodes, raftPeer, raft, address), transport);
    raftPeer.use(peer);
    member.registerIn(peer.vertx(), peer.addresses().prefix());
    Future<ClusterNode> joined =
        openDirectory(peer, raft)
            .compose(opened -> peer.start(before))
            .compose(
                started ->
                    peer.call(
                        () -> {
                          ClusterNode node =
                              new ClusterNode(
                                  peer, nodes, raft, routing, monitor, updates, callbacks, address);
                          nodes.joined(peer.node().name(), node.id);
                          return raft.joined(node.id).map(node);
                        }))
            .recover(problem -> leave(peer, raft).transform(left -> Future.failedFuture(problem)));
    return callbacks.after(joined);
  }

  private static Future<?> openDirectory(InnerPeer peer, RaftHost raft) {
    String path = peer.options().getDataDirectory();
    return path == null
        ? Future.succeededFuture()
        : peer.call(
            () ->
                DataDirectory.open(Path.of(path), peer.vertx().getOrCreateContext())
                    .onSuccess(raft::use));
  }

  /** Releases the data directory, and stops the peer. */
  Future<Void> leave() {
    return callbacks.after(leave(peer, raft));
  }

  private static Future<Void> leave(InnerPeer peer, RaftHost raft) {
    return peer.call(raft::close).transform(closed -> peer.leave());
  }

  String id() {
    return id;
  }

  InnerPeer peer() {
    return peer;
  }

  RaftHost raft() {
    return raft;
  }

  ClusterNodes nodes() {
    return nodes;
  }

  BusMonitor monitor() {
    return monitor;
  }

  CallbackThread callbacks() {
    return callbacks;
  }

  /** Passes the registrations of an address to Vert.x, which sends its first message at once. */
  void registrations(String address, Completable<List<RegistrationInfo>> done) {
    updates.resetOnFailure(address, () -> done.succeed(nodes.registrations(address)));
  }

  /** Whether this node is a member and has not lost its name. */
  boolean active() {
    return peer.member() && !nodes.lost();
  }

  /** The host to advertise for the event bus, unless its options name one. */
  String publicHost() {
    return address.offer();
  }

  /** The endpoint of this node's event bus; {@code null} until it listens. */
  @Nullable NodeInfo info() {
    return info;
  }

  /** Publishes this node's event bus endpoint. Completes when all other nodes have it. */
  void info(NodeInfo given, Completable<Void> done) {
    info = given;
    peer.<Void>call(
            () -> {
              NodeInfo told = address.follow(given, same -> info(same, Promise.promise()));
              info = told;
              Bytes value = new VertxNode(run, told.host(), told.port(), told.metadata()).toBytes();
              nodes.own(id, told);
              return peer.write(Map.of(VertxNode.KEY, BusProbe.addTo(raft.describe(value))));
            })
        .onComplete(callbacks.to(done));
  }

  /** Adds a handler of an address. Completes when all other nodes know of it. */
  void add(String address, RegistrationInfo handler, Completable<Void> done) {
    if (BusProbe.isAddress(address)) {
      done.succeed();
      return;
    }
    drain.added(address, handler);
    peer.call(() -> own.add(address, handler)).onComplete(callbacks.to(done));
  }

  /** Removes a handler of an address. Completes when all other nodes know of the removal. */
  void remove(String address, RegistrationInfo handler, Completable<Void> done) {
    if (BusProbe.isAddress(address)) {
      done.succeed();
      return;
    }
    drain.removed(address, handler);
    withdraw(address, handler).onComplete(callbacks.to(done));
  }

  private Future<Void> withdraw(String address, RegistrationInfo handler) {
    return peer.call(() -> own.remove(address, handler));
  }

  /** Starts to send and respond to probes. The event bus must be running. */
  void startProbes(BusProbe probe) {
    probe.respondAs(id);
    monitor.start(peer, id, probe);
  }

  /** Starts to route around unreachable nodes, and to drain when the application closes. */
  void intercept(Context application, BusProbe probe) {
    EventBus bus = application.owner().eventBus();
    if (routing.enabled()) {
      routing.start(peer, id, probe);
    }
    bus.addInboundInterceptor(this::receiving);
    bus.addOutboundInterceptor(new TransparentInterceptor(application.owner(), this::sending));
    // Vert.x waits for its close hooks before it undeploys verticles.
    ((VertxInternal) application.owner())
        .addCloseHook(
            done -> {
              monitor.stop(peer, id);
              if (drain.enabled() && active() && nodes.ids().size() > 1) {
                drain.run(application, this::consumedElsewhere, this::withdraw).onComplete(done);
              } else {
                done.succeed();
              }
            });
  }

  private void receiving(DeliveryContext<Object> delivery) {
    monitor.receiving(delivery);
    drain.receiving(delivery);
    delivery.next();
  }

  private void sending(DeliveryContext<Object> delivery) {
    // Vert.x sends a reply straight to its requester, without looking for consumers.
    if (!drain.answers(delivery)) {
      routing.sending(delivery);
      monitor.sending(delivery);
      updates.beforeSending(delivery.message().address());
    }
  }

  private boolean consumedElsewhere(String address) {
    return nodes.consumerNodes(address).stream().anyMatch(node -> !node.equals(id));
  }
}
