package io.gossip.bench;

import io.gossip.app.Gossip;
import io.gossip.bench.ClusterPlan.Row;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.SharedData;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** A node with the option {@code sharedData}, and without a cluster manager. */
@NullMarked
final class UnclusteredMember {
  static final String NAME = "gossip-unclustered";

  /** The other rows need a clustered event bus. */
  static final Set<Row> ROWS = Set.of(Row.CALLS, Row.PUT, Row.GET, Row.LOCK, Row.THROUGHPUT);

  private UnclusteredMember() {}

  /** Starts the member, which keeps its data in memory and ends with Vert.x. */
  static Future<SharedData> start(Vertx vertx, int number, List<Integer> ports) {
    JsonObject config =
        new GossipVariant(NAME, false, false)
            .options(number, ports)
            .setExpectNodes(ports.size())
            .toJson();
    return Gossip.start(vertx, config).map(Gossip::sharedData);
  }
}
