package io.gossip.shareddata;

import io.gossip.assembly.ServiceData;
import io.gossip.node.runtime.SharedDataAdmin;
import io.gossip.shareddata.nodes.InnerPeer;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/**
 * Where a node keeps its maps, locks and counters. The defaults are those of a backend that keeps
 * no data on the node. Thread-safe unless a method says otherwise.
 */
interface Backend extends ServiceData.Source {
  /** The field {@code backend} of {@code gossip.cluster}. */
  String name();

  /** Executes the requests of operators. */
  SharedDataAdmin admin(InnerPeer peer);

  /** See {@code GossipClusterManager#ready}. */
  default Future<Boolean> ready() {
    return Future.succeededFuture(true);
  }

  /** Whether a member that starts must still wait for its data; on the peer's event loop only. */
  default boolean awaitsData() {
    return false;
  }

  /** See {@code GossipClusterManager#decommission}. */
  default Future<Void> decommission() {
    return Future.succeededFuture();
  }

  /** How much of the allowed time the backend may need to pass its data to other nodes. */
  default long handoverMillis(long allowedMillis) {
    return 0;
  }

  /** Passes the data on, and stops. */
  Future<Void> leave(long handoverMillis);

  /** Adds the backend's fields to {@code gossip.cluster}; on the peer's event loop only. */
  default void addStatus(JsonObject status, String filter) {}
}
