package io.gossip.cli.demo;

import io.gossip.cli.common.SmallVertx;
import io.gossip.client.GossipClient;
import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.member.Member;
import io.gossip.node.GossipOptions;
import io.gossip.storage.StorageOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Clustered Vert.x instances in one process, each with a data directory. */
final class DemoNodes implements PeerKind {
  private static final long MAX_DATA_BYTES = 8L << 20;

  private final Path folder;

  DemoNodes(Path folder) {
    this.folder = folder;
  }

  @Override
  public String name(int index) {
    return role(index) + "-" + (index + 1);
  }

  @Override
  public String role(int index) {
    return "shop";
  }

  @Override
  public Run start(GossipOptions gossip) throws TimeoutException {
    String name = gossip.getName();
    Machine machine = new Machine();
    GossipClusterManager manager =
        new GossipClusterManager(
            new GossipClusterOptions()
                .setGossip(gossip)
                .setStorage(new StorageOptions().setFile(folder.resolve(name + ".db").toString()))
                .setSharedData("disk")
                .setExpectNodes(1)
                .setDataDirectory(folder.resolve(name).toString())
                .setMaxDataBytes(MAX_DATA_BYTES)
                // At the end, all nodes stop together, so there is nobody to hand over to.
                .setDrainMillis(0)
                .setHandoverMillis(100));
    manager.peerTransport(machine);
    VertxOptions options =
        SmallVertx.options(1).setEventBusOptions(new EventBusOptions().setHost(gossip.getHost()));
    Vertx vertx =
        Vertx.builder()
            .with(options)
            .withTransport(machine)
            .withClusterManager(manager)
            .buildClustered()
            .await(START_SECONDS, TimeUnit.SECONDS);
    Member self = GossipClient.create(vertx).self().await(START_SECONDS, TimeUnit.SECONDS);
    return new Run(
        machine, vertx, self.address().port(), vertx::close, () -> Future.future(manager::leave));
  }
}
