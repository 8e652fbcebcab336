package io.gossip.cli;

import io.gossip.cli.common.SmallVertx;
import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.node.GossipOptions;
import io.gossip.storage.StorageOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Clustered Vert.x instances in one process, each with a data directory. */
final class DemoNodes {
  private static final String HOST = "127.0.0.1";
  private static final int START_SECONDS = 60;
  private static final long MAX_DATA_BYTES = 8L << 20;

  private final Path folder;
  private final List<Vertx> nodes = new CopyOnWriteArrayList<>();
  private List<String> seeds = List.of();

  DemoNodes(Path folder) {
    this.folder = folder;
  }

  /** Starts one more node, which joins the first. */
  Vertx start() throws TimeoutException {
    int index = nodes.size();
    String name = "shop-" + (index + 1);
    GossipOptions gossip =
        new GossipOptions()
            .setName(name)
            .setHost(HOST)
            .setPort(0)
            .setSeeds(seeds)
            .setTags(DemoPeers.tags(index, "shop"));
    GossipClusterManager manager =
        new GossipClusterManager(
            new GossipClusterOptions()
                .setGossip(gossip)
                .setStorage(new StorageOptions().setFile(folder.resolve(name + ".db").toString()))
                .setDataDirectory(folder.resolve(name).toString())
                .setMaxDataBytes(MAX_DATA_BYTES)
                // All nodes stop together, so there is nobody to hand over to.
                .setDrainMillis(0)
                .setHandoverMillis(100));
    VertxOptions options =
        SmallVertx.options(1).setEventBusOptions(new EventBusOptions().setHost(HOST));
    Vertx vertx =
        Vertx.builder()
            .with(options)
            .withClusterManager(manager)
            .buildClustered()
            .await(START_SECONDS, TimeUnit.SECONDS);
    nodes.add(vertx);
    if (index == 0) {
      seeds = List.of(manager.peer().address().toString());
    }
    return vertx;
  }

  /** Deploys the application on all nodes. */
  Future<?> deployShop() {
    return Future.all(nodes.stream().map(node -> node.deployVerticle(new DemoShop())).toList());
  }

  /** All leave at once. */
  Future<Void> stop() {
    return Future.join(nodes.stream().map(Vertx::close).toList()).mapEmpty();
  }
}
