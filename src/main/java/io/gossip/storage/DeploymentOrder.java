package io.gossip.storage;

import io.vertx.core.json.JsonObject;
import java.util.function.BooleanSupplier;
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

  private final BooleanSupplier missed;
  private boolean late;

  DeploymentOrder(BooleanSupplier missed) {
    this.missed = missed;
  }

  /** Logs the problem when it begins. */
  void check() {
    boolean before = late;
    late = missed.getAsBoolean();
    if (late && !before) {
      LOG.warn(LATE);
    }
  }

  /** Adds the problem to the store's statistics, unless they report a fault of the disk. */
  JsonObject addTo(JsonObject stats) {
    return missed.getAsBoolean() && !stats.containsKey("problem")
        ? stats.put("problem", LATE)
        : stats;
  }
}
