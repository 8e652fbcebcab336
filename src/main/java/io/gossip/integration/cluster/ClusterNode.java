package io.gossip.integration.cluster;

import io.gossip.assembly.LocalMember;
import io.gossip.assembly.shutdown.BusRequests;
import io.gossip.assembly.shutdown.Drain;
import io.gossip.bus.internal.VertxNode;
import io.gossip.integration.cluster.eventbus.BusAddress;
import io.gossip.integration.cluster.eventbus.BusMonitor;
import io.gossip.integration.cluster.eventbus.BusNodes;
import io.gossip.integration.cluster.eventbus.BusProbe;
import io.gossip.integration.cluster.eventbus.CallbackThread;
import io.gossip.integration.cluster.eventbus.LocalConsumers;
import io.gossip.integration.cluster.eventbus.OwnRegistrations;
import io.gossip.integration.cluster.eventbus.PrivatePeer;
import io.gossip.integration.cluster.eventbus.Routing;
import io.gossip.integration.cluster.eventbus.SelectorUpdates;
import io.gossip.integration.cluster.eventbus.SingletonMoves;
import io.gossip.isolation.ContextScheduler;
import io.gossip.member.Bytes;
import io.gossip.node.runtime.NodeListener;
import io.gossip.shareddata.DataNode;
import io.gossip.shareddata.PeerData;
import io.gossip.shareddata.nodes.InnerPeer;
import io.vertx.core.Completable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryContext;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.transport.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** This Vert.x instance as a cluster node, from its join to its leave. Thread-safe. */
final class ClusterNode {
  private final PrivatePeer host;
  private final InnerPeer peer;
  private final BusNodes nodes;
  private final String id;
  private final String run;
  private final LocalConsumers consumers;
  private final PeerData data;
  private final Routing routing;
  private final BusMonitor monitor;
  private final SelectorUpdates updates;
  private final CallbackThread callbacks;
  private final BusAddress address;
  private volatile @Nullable NodeInfo info;

  private ClusterNode(
      PrivatePeer host,
      BusNodes nodes,
      PeerData data,
      Routing routing,
      BusMonitor monitor,
      SelectorUpdates updates,
      CallbackThread callbacks,
      BusAddress address,
      SingletonMoves moves) {
    this.address = address;
    this.updates = updates;
    this.callbacks = callbacks;
    this.routing = routing;
    this.monitor = monitor;
    this.data = data;
    this.host = host;
    this.peer = host.peer();
    this.nodes = nodes;
    this.run = peer.node().run();
    this.id = data.node().id();
    OwnRegistrations own = new OwnRegistrations(peer.vertx(), id, run, nodes, peer::write);
    this.consumers = new LocalConsumers(peer, id, nodes, own, moves);
  }

  /**
   * Starts a peer and joins the cluster. The resulting node knows all other nodes. No future or
   * {@link Completable} of this class completes on the peer's event loop.
   *
   * @param own the application's backend for shared data; {@code null} for Raft
   */
  static Future<ClusterNode> join(
      GossipClusterOptions options,
      RegistrationListener selector,
      LocalMember member,
      Vertx application,
      @Nullable Agreement own,
      @Nullable Transport transport) {
    CallbackThread callbacks = new CallbackThread("gossip-event-bus-callbacks");
    SelectorUpdates updates = new SelectorUpdates(selector, callbacks);
    // A thread of its own, so that a listener may wait for a registration or for the relay.
    BusNodes nodes = new BusNodes(updates, new CallbackThread("gossip-node-listener"));
    PeerData data = new PeerData(options, nodes.all(), member, application, own);
    Routing routing = new Routing(nodes, options.getMaxAvoidedPercent());
    BusAddress address = new BusAddress();
    BusMonitor monitor = new BusMonitor(nodes, member.monitoring());
    SingletonMoves moves = new SingletonMoves(nodes, new ContextScheduler(), callbacks);
    List<NodeListener> listeners = new ArrayList<>(List.of(routing, monitor, nodes, moves));
    listeners.addAll(data.listeners());
    listeners.add(address);
    PrivatePeer host = new PrivatePeer(options, listeners, transport);
    InnerPeer peer = host.peer();
    member.registerIn(peer.vertx(), peer.addresses().prefix());
    member.useData(data.node());
    Future<ClusterNode> joined =
        data.start(peer, host::start)
            .map(
                started ->
                    new ClusterNode(
                        host, nodes, data, routing, monitor, updates, callbacks, address, moves))
            .recover(problem -> leave(host, data).transform(left -> Future.failedFuture(problem)));
    return callbacks.after(joined);
  }

  /** Releases the data directory, and stops the peer. */
  Future<Void> leave() {
    consumers.closed();
    return callbacks.after(leave(host, data));
  }

  private static Future<Void> leave(PrivatePeer host, PeerData data) {
    return data.close().transform(closed -> host.leave());
  }

  String id() {
    return id;
  }

  InnerPeer peer() {
    return peer;
  }

  DataNode data() {
    return data.node();
  }

  BusNodes nodes() {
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
    return peer.member() && !nodes.all().lost();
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
              return data().announce(BusProbe.addTo(value));
            })
        .onComplete(callbacks.to(done));
  }

  /** Adds a handler of an address. Completes when all other nodes know of it. */
  void add(String address, RegistrationInfo handler, Completable<Void> done) {
    if (BusProbe.isAddress(address)) {
      done.succeed();
      return;
    }
    consumers.add(address, handler).onComplete(callbacks.to(done));
  }

  /** Removes a handler of an address. Completes when all other nodes know of the removal. */
  void remove(String address, RegistrationInfo handler, Completable<Void> done) {
    if (BusProbe.isAddress(address)) {
      done.succeed();
      return;
    }
    consumers.remove(address, handler).onComplete(callbacks.to(done));
  }

  /** Starts to send and respond to probes. The event bus must be running. */
  void startProbes(BusProbe probe) {
    probe.respondAs(id);
    monitor.start(peer, id, probe);
  }

  /** Starts to route around unreachable nodes, and to drain when the application closes. */
  void intercept(Context application, BusProbe probe) {

    if (routing.enabled()) {
      routing.start(peer, id, probe);
    }
    BusRequests requests =
        LocalMember.servicesIn(application.owner(), peer.addresses().prefix()).requests();
    requests.observeWith(new Traffic(requests));
  }

  private final class Traffic implements BusRequests.Cluster {
    private final BusRequests requests;

    Traffic(BusRequests requests) {
      this.requests = requests;
    }

    @Override
    public long drainMillis() {
      return peer.options().getDrainMillis();
    }

    @Override
    public boolean consumes(String target) {
      return consumers.contains(target);
    }

    @Override
    public void receiving(DeliveryContext<Object> delivery) {
      monitor.receiving(delivery);
    }

    @Override
    public boolean sending(DeliveryContext<Object> delivery) {
      Runnable later =
          () -> {
            route(delivery);
            delivery.next();
          };
      if (consumers.hold(delivery, later)) {
        return false;
      }
      route(delivery);
      return true;
    }

    private void route(DeliveryContext<Object> delivery) {
      routing.sending(delivery);
      monitor.sending(delivery);
      updates.beforeSending(delivery.message().address());
    }

    @Override
    public Optional<Drain> drainNode() {
      monitor.stop(peer, id);
      return drainMillis() > 0 && active() && nodes.busIds().size() > 1
          ? consumers.drain(requests, drainMillis())
          : Optional.empty();
    }

    @Override
    public Future<?> handOver(String singleton, Drain.Scope scope, Future<?> ended) {
      return consumers.handOver(singleton, scope, ended);
    }
  }
}
