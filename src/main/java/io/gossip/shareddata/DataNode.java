package io.gossip.shareddata;

import io.gossip.assembly.MemberCalls;
import io.gossip.assembly.ServiceData;
import io.gossip.bus.internal.VertxNode;
import io.gossip.integration.cluster.Agreement;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.member.Bytes;
import io.gossip.monitoring.Monitoring;
import io.gossip.services.Loop;
import io.gossip.services.MinorityWait;
import io.gossip.shareddata.calls.ObservedCalls;
import io.gossip.shareddata.encoding.LengthLimit;
import io.gossip.shareddata.nodes.ClusterNodes;
import io.gossip.shareddata.replicated.RaftAgreement;
import io.gossip.shareddata.replicated.RaftHost;
import io.gossip.shareddata.replicated.RaftPeer;
import io.gossip.shareddata.replicated.RaftRefusals;
import io.gossip.shareddata.replicated.RaftRole;
import io.gossip.shareddata.sessions.SessionHost;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.spi.cluster.ClusteredNode;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A member's maps, locks and counters, from its join to its leave. It reaches the network and the
 * clock only through a {@link RaftPeer}, so that the simulation runs it too. Thread-safe unless a
 * method says otherwise.
 */
public final class DataNode implements SessionHost.Source {
  /** The limit for a custom agreement to leave, and the margin on top of Raft's own limit. */
  static final long LEAVE_MILLIS = 3_000;

  /** What a node without a backend needs. */
  static final String REMEDY =
      "add the MicroRaft dependency and set the option sharedData to disk or memory, or configure an Agreement";

  private final RaftPeer peer;
  private final ClusterNodes nodes;
  private final Monitoring monitoring;
  private final ObservedCalls calls;
  private final RaftRole role;
  private final @Nullable String raftRemedy;
  private final Backend backend;
  private final ServiceData services;
  private final NodeSessions sessions;
  private volatile String id = "";
  private volatile Runnable withdrawReports = () -> {};
  private volatile Runnable withdrawReadiness = () -> {};
  private volatile Supplier<String> notReady = () -> "";

  /**
   * Creates a node. Add {@code nodes} and then {@link #role} to the listeners of the peer.
   *
   * @param mandates see {@link ServiceData}
   * @param own the application's backend; {@code null} for Raft
   * @throws IllegalArgumentException if the options contradict each other
   */
  public DataNode(
      GossipClusterOptions options,
      RaftPeer peer,
      ClusterNodes nodes,
      Monitoring monitoring,
      RaftAgreement.Promises promises,
      Loop mandates,
      @Nullable Agreement own) {
    this.peer = peer;
    this.nodes = nodes;
    this.monitoring = monitoring;
    this.calls = new ObservedCalls(monitoring.calls(), peer::nanos);
    this.raftRemedy = DataOptions.remedy(options);
    if (own != null) {
      this.role = new RaftRefusals(peer, nodes);
      this.backend = new ExternalBackend(own, monitoring::now);
    } else if (raftRemedy != null) {
      this.role = new RaftRefusals(peer, nodes);
      this.backend = new NoBackend(raftRemedy);
    } else {
      MinorityWait wait = new MinorityWait(options.getTakeoverDelayMillis(), peer::seedSearch);
      RaftHost host = new RaftHost(peer, nodes, DataOptions.settings(options), wait);
      this.role = host;
      this.backend =
          new RaftBackend(new RaftAgreement(promises, host, options.getHandoverMillis()), host);
    }
    this.services = new ServiceData(mandates, backend);
    this.sessions = new NodeSessions(this, backend.agreement(), calls, nodes, peer::now);
    monitoring.expectedNodes(options.getExpectNodes());
  }

  /**
   * Starts the node and its reports. Call it on the peer's event loop once the peer has joined.
   *
   * @return fails if another running node uses a copy of the data directory
   */
  public Future<Void> join(String run, MemberCalls members) {
    id = VertxNode.id(peer.name(), run);
    nodes.joined(peer.name(), id);
    sessions.joined(peer.name(), members);
    return role.joined(id).onSuccess(_ -> withdrawReports = role.report(calls, monitoring));
  }

  /**
   * Starts the backend after the {@link #join}. This runs the application's code.
   *
   * @param manager {@code null} without the cluster manager
   * @return fails if the backend must not be used with its settings
   */
  public Future<Void> startAgreement(Vertx application, @Nullable ClusteredNode manager) {
    Agreement agreement = agreement();
    if (agreement == null) {
      return Future.succeededFuture();
    }
    AgreementNode node = new AgreementNode(id, nodes, calls.outcomes(), manager);
    notReady = node::notReady;
    withdrawReadiness = monitoring.addReadiness(notReady);
    agreement.joined(application, node);
    return node.started();
  }

  /**
   * Publishes the node, which the others count from then on. Call it on the peer's event loop.
   *
   * @param description an encoded {@link VertxNode}
   */
  public Future<Void> announce(Bytes description) {
    return peer.setEverywhere(VertxNode.KEY, role.describe(description))
        .onSuccess(_ -> services.open())
        .mapEmpty();
  }

  /** See {@code GossipClusterManager#ready}. */
  public Future<Boolean> ready() {
    return notReady.get().isEmpty() ? backend.ready() : Future.succeededFuture(false);
  }

  /** See {@code GossipClusterManager#decommission}. */
  public Future<Void> decommission() {
    return backend.decommission();
  }

  /**
   * Passes this node's part of the data to the others.
   *
   * @param usersStopped is awaited first, within the same limit
   * @param raftMillis the limit if the backend is Raft
   */
  public Future<Void> handOver(Future<?> usersStopped, long raftMillis) {
    Promise<Void> done = Promise.promise();
    long limit = LEAVE_MILLIS + backend.handoverMillis(raftMillis);
    TimeoutException late = new TimeoutException("The handover took more than " + limit + " ms");
    peer.run(() -> peer.after(limit, () -> done.tryFail(late)), done::tryFail);
    // A custom agreement may throw here, especially if it was never started.
    usersStopped
        .transform(_ -> services.resignAll())
        .transform(now -> backend.leave(raftMillis))
        .onComplete(done::tryComplete, done::tryFail);
    return done.future();
  }

  /** Stops the replica, and releases the data directory. May be called again. */
  public Future<Void> close() {
    services.resignAll();
    return peer.call(role::close);
  }

  /** Removes this node's options and reports from its member, which may outlast it. */
  void withdraw() {
    monitoring.expectedNodes(1);
    withdrawReports.run();
    withdrawReadiness.run();
  }

  @Override
  public <K, V> Future<AsyncMap<K, V>> map(String name) {
    return agreed(
        used -> calls.map(LengthLimit.<K, V>map(name, () -> used.map(name))),
        "map " + name,
        "getLocalAsyncMap");
  }

  @Override
  public Future<Lock> lock(String name, long timeoutMillis) {
    return agreed(
        used -> LengthLimit.name("lock name", name, () -> lock(used, name, timeoutMillis)),
        "lock " + name,
        "getLocalLock");
  }

  private Future<Lock> lock(Agreement used, String name, long timeoutMillis) {
    return afterCurrentTask().compose(due -> calls.lock(() -> used.lock(name, timeoutMillis)));
  }

  @Override
  public Future<Counter> counter(String name) {
    return agreed(
        used -> calls.counter(LengthLimit.counter(name, () -> used.counter(name))),
        "counter " + name,
        "getLocalCounter");
  }

  @Override
  public Future<Long> increment(String name, long ttlMillis) {
    return agreed(
        used ->
            LengthLimit.name(
                "counter name", name, () -> calls.write(() -> used.increment(name, ttlMillis))),
        "counter " + name,
        "getLocalCounter");
  }

  /**
   * As with a local lock, a short wait must not expire before the calling handler has had the
   * chance to release the lock, however long its thread is delayed.
   */
  private static Future<Void> afterCurrentTask() {
    Context caller = Vertx.currentContext();
    return caller == null
        ? Future.succeededFuture()
        : Future.future(due -> caller.runOnContext(due::complete));
  }

  private <T> Future<T> agreed(Function<Agreement, Future<T>> get, String what, String local) {
    Agreement agreement = agreement();
    return agreement != null
        ? get.apply(agreement)
        : Future.failedFuture(
            new UnsupportedOperationException(
                "Cannot get cluster-wide "
                    + what
                    + ": "
                    + raftRemedy
                    + " on all nodes, or configure an Agreement. For data local to this node, use SharedData."
                    + local));
  }

  /** The node ID; empty before the join. */
  public String id() {
    return id;
  }

  /** Use it only on the peer's event loop. */
  public RaftRole role() {
    return role;
  }

  /**
   * The maps, locks and counters; {@code null} with neither Raft nor an agreement of the
   * application.
   */
  public @Nullable Agreement agreement() {
    return backend.agreement();
  }

  @Override
  public SessionHost sessions() {
    return sessions;
  }

  public ServiceData services() {
    return services;
  }

  Backend backend() {
    return backend;
  }

  /** This node's part of {@code gossip.cluster}. Call it on the peer's event loop. */
  JsonObject status(String filter) {
    JsonObject status =
        JsonObject.of("backend", backend.name(), "reportedBy", VertxNode.member(id));
    backend.addStatus(status, filter);
    return status;
  }
}
