package io.gossip.integration.cluster.eventbus;

import io.gossip.composition.Composition;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.isolation.PrivateVertx;
import io.gossip.node.runtime.NodeListener;
import io.gossip.shareddata.nodes.InnerPeer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.transport.Transport;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs the cluster manager's peer in its own small Vert.x instance. The application's instance
 * closes its sockets before the cluster manager can leave, and its event loops may be blocked.
 */
@NullMarked
public final class PrivatePeer {
  /** For the store's queries and for host name lookups. */
  private static final int WORKERS = 2;

  private final Vertx vertx;
  private final InnerPeer peer;
  private final Executor callbacks = new CallbackThread("gossip-peer-callbacks");
  private @Nullable Future<Void> left;

  public PrivatePeer(
      GossipClusterOptions options, List<NodeListener> listeners, @Nullable Transport transport) {
    VertxOptions pools =
        new VertxOptions()
            .setEventLoopPoolSize(1)
            .setWorkerPoolSize(WORKERS)
            .setInternalBlockingPoolSize(WORKERS);
    this.vertx = PrivateVertx.create("peer", pools, transport);
    this.peer = new InnerPeer(options, listeners, vertx.getOrCreateContext());
  }

  /** Starts the peer and waits until it has caught up with the cluster. */
  public Future<Void> start() {
    return new Composition(vertx, peer.addresses().prefix())
        .store(peer.options().getStorage())
        .peer(peer.verticle())
        .start()
        .compose(deployed -> peer.awaitJoin())
        .onSuccess(joined -> peer.node().callbackExecutor(callbacks));
  }

  /** Announces the leave, keeps responding briefly, and then closes the peer's Vert.x instance. */
  public synchronized Future<Void> leave() {
    peer.leaving();
    if (left == null) {
      Future<Void> said =
          peer.verticle().peer().isEmpty()
              ? Future.succeededFuture()
              : peer.call(peer.node()::leave);
      left = said.transform(done -> vertx.close());
    }
    return left;
  }

  public InnerPeer peer() {
    return peer;
  }
}
