package io.gossip.shareddata.nodes;

import io.gossip.assembly.LocalMember;
import io.gossip.bus.Recovery;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.RecoverRequest;
import io.gossip.bus.internal.VertxNode;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.member.Bytes;
import io.gossip.member.Member;
import io.gossip.member.MemberState;
import io.gossip.member.internal.Printable;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.node.runtime.DeployedPeer;
import io.gossip.node.runtime.ExtendedPeer;
import io.gossip.node.runtime.GossipNode;
import io.gossip.node.runtime.NodeListener;
import io.gossip.node.runtime.NodeState;
import io.gossip.node.runtime.SharedDataAdmin;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's peer, together with the context on which the node keeps its state. */
public final class InnerPeer {
  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");
  private static final String STARTING_ALONE =
      "Starting as a single-node cluster and retrying the seeds in the background";

  private static final long NAME_POLL_MILLIS = 100;

  private final GossipClusterOptions options;
  private final Vertx vertx;
  private final Context context;
  private final ExtendedPeer peer;
  private volatile boolean member;

  /**
   * Creates a peer, whose {@link #verticle} the caller deploys.
   *
   * @param context must have the event loop of that verticle
   */
  public InnerPeer(GossipClusterOptions options, List<NodeListener> listeners, Context context) {
    this.options = options;
    this.vertx = context.owner();
    this.context = context;
    GossipOptions gossip = new GossipOptions(options.getGossip());
    if (gossip.getRejoinMinMillis() == null) {
      gossip.setRejoinMinMillis(VertxNode.REJOIN_MIN_MILLIS);
    }
    this.peer = new ExtendedPeer(new GossipVerticle(gossip), listeners);
  }

  public ExtendedPeer verticle() {
    return peer;
  }

  /** Waits until the deployed peer has caught up with the cluster, or may start alone. */
  public Future<Void> awaitJoin() {
    return joined().onSuccess(done -> member = true);
  }

  private Future<Void> joined() {
    Future<Void> inStep = peer.node().inStep();
    return inTime(inStep)
        .recover(
            late ->
                peer.node()
                    .members()
                    .map(list -> list.members().stream().anyMatch(InnerPeer::reachable))
                    .compose(contact -> contact ? synchronizing(inStep) : alone()));
  }

  /** A node whose name is in use has found its cluster, and must not start alone beside it. */
  private Future<Void> inTime(Future<Void> inStep) {
    return inStep
        .timeout(options.getJoinMillis(), TimeUnit.MILLISECONDS)
        .recover(
            late ->
                awaitsName(inStep)
                    ? endOfNameWait(inStep).compose(ended -> inTime(inStep))
                    : Future.failedFuture(late));
  }

  private Future<Void> endOfNameWait(Future<Void> inStep) {
    Promise<Void> ended = Promise.promise();
    vertx.setPeriodic(
        NAME_POLL_MILLIS,
        timer -> {
          if (!awaitsName(inStep)) {
            vertx.cancelTimer(timer);
            ended.complete();
          }
        });
    return ended.future();
  }

  private boolean awaitsName(Future<Void> inStep) {
    return !inStep.isComplete()
        && LocalMember.of(vertx, addresses().prefix()).monitoring().awaitsName();
  }

  private static boolean reachable(Member member) {
    return !member.self() && member.state() == MemberState.ALIVE;
  }

  /**
   * Other members have responded, so a slow start gets the same time again. The minimum covers the
   * peer's wait for the remaining seeds, or one seed that is down would fail the start.
   */
  private Future<Void> synchronizing(Future<Void> inStep) {
    long millis = Math.max(options.getJoinMillis(), GossipClusterOptions.DEFAULT_JOIN_MILLIS);
    return inStep
        .timeout(millis, TimeUnit.MILLISECONDS)
        .recover(
            late ->
                startAnyway(
                    "Found other members, but did not finish synchronizing with them within %d ms (option joinMillis)"
                        .formatted(options.getJoinMillis() + millis),
                    "Starting now; their consumers appear as they become known"));
  }

  /** The first node of an ordered start finds no other seed, which is no cause for a warning. */
  private Future<Void> alone() {
    return peer.node()
        .firstSeed()
        .compose(
            first -> {
              if (!first || !options.isStartAlone()) {
                return withoutSeeds();
              }
              LOG.info("No other seed is running. {}", STARTING_ALONE);
              return Future.succeededFuture();
            });
  }

  private Future<Void> withoutSeeds() {
    return peer.node()
        .stats()
        .map(stats -> stats.getString("notReady", options.getGossip().getSeeds().toString()))
        .compose(
            reason ->
                startAnyway(
                    "No seed responded within %d ms: %s"
                        .formatted(options.getJoinMillis(), Printable.of(reason)),
                    STARTING_ALONE));
  }

  private Future<Void> startAnyway(String problem, String consequence) {
    if (!options.isStartAlone()) {
      return Future.failedFuture(new IllegalStateException(problem));
    }
    LOG.warn("{}. {}", problem, consequence);
    return Future.succeededFuture();
  }

  /**
   * Writes state keys atomically. Completes when all present members have confirmed them, or after
   * {@code confirmMillis}.
   */
  public Future<Void> write(Map<String, Bytes> values) {
    NodeState state = peer.node().state();
    return state
        .setAll(values)
        .compose(version -> state.confirmed(version, options.getConfirmMillis()))
        .onSuccess(
            missing -> {
              if (!missing.isEmpty()) {
                LOG.debug(
                    "Members {} have not confirmed the state keys {} within confirmMillis",
                    missing,
                    values.keySet());
              }
            })
        .mapEmpty();
  }

  /** Notes that the peer is about to leave. */
  public void leaving() {
    member = false;
  }

  /** Whether the peer has started and has not begun to leave. */
  public boolean member() {
    return member;
  }

  /** Runs an action on the peer's event loop, to which all its state is confined. */
  public <T> Future<T> call(Supplier<Future<T>> action) {
    Promise<T> done = Promise.promise();
    run(() -> action.get().onComplete(done), done::tryFail);
    return done.future();
  }

  /** Runs an action on the peer's event loop, and reports if it throws or cannot be run. */
  public void run(Runnable action, Consumer<Throwable> failed) {
    try {
      context.runOnContext(
          now -> {
            try {
              action.run();
            } catch (RuntimeException | Error e) {
              failed.accept(e);
            }
          });
    } catch (RejectedExecutionException closed) {
      failed.accept(new IllegalStateException("This node has left its cluster", closed));
    }
  }

  /** Runs the handler on the peer's event loop for each {@code gossip.recover} request. */
  public void recoveryHandler(Function<RecoverRequest, Future<Recovery>> handler) {
    deployed().recoveryHandler(request -> call(() -> handler.apply(request)));
  }

  /** Runs the handler on the peer's event loop for each status request, with its filter. */
  public void sharedDataHandler(Function<String, JsonObject> handler) {
    deployed()
        .sharedDataHandler(filter -> call(() -> Future.succeededFuture(handler.apply(filter))));
  }

  public void sharedDataAdmin(SharedDataAdmin admin) {
    deployed().sharedDataAdmin(admin);
  }

  private DeployedPeer deployed() {
    return peer.peer().orElseThrow();
  }

  public LocalMember localMember() {
    return LocalMember.of(vertx, addresses().prefix());
  }

  public GossipClusterOptions options() {
    return options;
  }

  public GossipNode node() {
    return peer.node();
  }

  public Vertx vertx() {
    return vertx;
  }

  public Addresses addresses() {
    return new Addresses(options.getGossip().getAddress());
  }

  /** The configured host on which the peer listens. */
  public String host() {
    return options.getGossip().getHost();
  }
}
