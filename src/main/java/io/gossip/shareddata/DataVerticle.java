package io.gossip.shareddata;

import io.gossip.assembly.LocalMember;
import io.gossip.bus.internal.LocalBus;
import io.gossip.integration.cluster.Agreement;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.isolation.Contexts;
import io.gossip.node.runtime.NodeListener;
import io.gossip.shareddata.nodes.ClusterNodes;
import io.gossip.shareddata.nodes.InnerPeer;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@code GossipVerticle} and its shared data as one deployment. They cannot be two: Raft
 * runs on the peer's event loop, listens before the peer starts, and hands over before it leaves.
 */
public final class DataVerticle implements Deployable {
  private final GossipClusterOptions options;
  private final @Nullable Supplier<Agreement> agreement;
  private @Nullable Run run;

  /**
   * Creates a verticle for one deployment.
   *
   * @param agreement creates the application's backend; {@code null} for Raft
   * @throws RuntimeException with the remedy, if the member cannot run with these options
   */
  public DataVerticle(GossipClusterOptions options, @Nullable Supplier<Agreement> agreement) {
    DataOptions.check(options, agreement != null);
    this.options = agreement == null ? options : DataOptions.withoutRaft(options);
    this.agreement = agreement;
  }

  /** How much longer than a plain peer this verticle may take to stop. */
  public long extraStopMillis() {
    return DataNode.LEAVE_MILLIS + (agreement == null ? options.getHandoverMillis() : 0);
  }

  @Override
  public Future<?> deploy(Context context) {
    // A pool that the supplier creates belongs to this deployment, and so outlasts the locks.
    Agreement own =
        agreement == null
            ? null
            : Objects.requireNonNull(agreement.get(), "The supplier must return an Agreement");
    run = new Run(context, options, own);
    return run.start();
  }

  @Override
  public Future<?> undeploy(Context context) {
    return Objects.requireNonNull(run, "run").stop();
  }

  private static final class Run {
    private final Context context;
    private final Vertx vertx;
    private final LocalMember member;
    private final PeerData data;
    private final DataOnlyNode node;
    private final InnerPeer peer;
    private boolean deployed;

    Run(Context context, GossipClusterOptions options, @Nullable Agreement own) {
      this.context = context;
      this.vertx = context.owner();
      this.member = LocalMember.of(vertx, options.getGossip().getAddress());
      ClusterNodes nodes = new ClusterNodes();
      this.data = new PeerData(options, nodes, member, vertx, own);
      this.node = new DataOnlyNode(data.node(), member.monitoring(), options);
      List<NodeListener> listeners = new ArrayList<>(List.of(nodes));
      listeners.addAll(data.listeners());
      this.peer = new InnerPeer(options, listeners, context);
    }

    Future<Void> start() {
      new LocalBus(vertx).serve(peer.addresses().lead(), data.node().services()::lead);
      List<Runnable> withdrawals =
          List.of(
              member.useData(data.node()),
              member.useHandover(this::handOver),
              member.monitoring().addReadiness(node::notReady),
              Contexts.onClose(
                  vertx, () -> Future.succeededFuture().andThen(now -> node.stopBegins())),
              data::withdraw);
      Future<Void> joined = data.start(peer, () -> peer.call(this::startPeer));
      // Vert.x does not stop a verticle whose start has failed or was aborted, but runs its hooks.
      Contexts.onUndeploy(
          context, () -> data.close().andThen(closed -> withdrawals.forEach(Runnable::run)));
      return joined
          .compose(done -> peer.call(() -> data.node().startAgreement(vertx, null)))
          .compose(done -> peer.call(() -> node.announce(peer.node().run(), peer.node().address())))
          .recover(cause -> peer.call(this::stop).transform(left -> Future.failedFuture(cause)));
    }

    private Future<Void> startPeer() {
      return call(() -> peer.verticle().deploy(context))
          .onSuccess(done -> deployed = true)
          .compose(done -> peer.awaitJoin());
    }

    /** The peer calls {@link #handOver} between the stop of its services and its leave. */
    Future<Void> stop() {
      return deployed ? call(() -> peer.verticle().undeploy(context)) : Future.succeededFuture();
    }

    private static Future<Void> call(Callable<Future<?>> step) {
      try {
        return step.call().mapEmpty();
      } catch (Exception e) {
        return Future.failedFuture(e);
      }
    }

    private Future<?> handOver() {
      if (data.node().id().isEmpty()) {
        return data.close(); // The join has failed, so the agreement has not started.
      }
      return node.handOver()
          .transform(handedOver -> data.close())
          .andThen(closed -> peer.leaving());
    }
  }
}
