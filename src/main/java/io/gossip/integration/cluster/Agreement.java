package io.gossip.integration.cluster;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.spi.cluster.ClusteredNode;

/**
 * The backend for the cluster-wide maps, locks and counters of {@code SharedData}. By default, they
 * are replicated with Raft. Pass another backend, such as a database, to {@code Gossip.start} or
 * {@link GossipClusterManager#agreement}. All methods may be called from any thread.
 */
public interface Agreement {
  /**
   * Called when the node has joined, before any other method.
   *
   * @param vertx the application's Vert.x instance; a clustered one is still starting
   * @param node provides the IDs of this node and of all reachable nodes with shared data
   */
  default void joined(Vertx vertx, ClusteredNode node) {}

  /** Returns the cluster-wide map with this name. */
  <K, V> Future<AsyncMap<K, V>> map(String name);

  /**
   * Acquires the lock with this name. Implementations must release it when the holder's node leaves
   * or fails.
   *
   * @param timeoutMillis how long to wait before failing
   */
  Future<Lock> lock(String name, long timeoutMillis);

  /** Returns the cluster-wide counter with this name. */
  Future<Counter> counter(String name);

  /**
   * Adds 1 to the count with this name, and returns it. The call that returns 1 starts a window,
   * after which the count is deleted. The default uses only {@link #map}, with several calls; a
   * backend with an atomic command should override it.
   *
   * @param ttlMillis the length of the window, at least 1; ignored while a window is open
   * @since 0.9.0
   */
  default Future<Long> increment(String name, long ttlMillis) {
    return MapIncrement.run(this, name, ttlMillis);
  }

  /** Called when the node leaves the cluster. Hand over any state that other nodes depend on. */
  default Future<Void> leave() {
    return Future.succeededFuture();
  }
}
