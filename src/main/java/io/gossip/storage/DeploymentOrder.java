package io.gossip.storage;

import io.gossip.bus.internal.Monitoring;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports a store that was deployed too late for its peer to read it. */
@NullMarked
final class DeploymentOrder {
  private static final Logger LOG = LoggerFactory.getLogger(StorageVerticle.class);
  private static final String LATE =
      "StorageVerticle was deployed after the peer, which therefore started without its stored"
          + " name, members and state. Deploy GossipVerticle when the deployment of StorageVerticle"
          + " has completed. With the cluster manager, use its option storage instead";

  private final Monitoring peer;
  private boolean late;

  DeploymentOrder(Monitoring peer) {
    this.peer = peer;
  }

  /** Logs the problem when it begins. */
  void check() {
    boolean before = late;
    late = peer.storeMissed();
    if (late && !before) {
      LOG.warn(LATE);
    }
  }

  /** Adds the problem to the store's statistics, unless they report a fault of the disk. */
  JsonObject addTo(JsonObject stats) {
    return peer.storeMissed() && !stats.containsKey("problem") ? stats.put("problem", LATE) : stats;
  }
}
