package io.gossip.integration.cluster;

import static io.gossip.Futures.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Slow;
import io.gossip.client.GossipClient;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.spi.cluster.NodeInfo;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A node that has started alone joins a cluster later, as a new seed does. */
@Timeout(120)
@Slow
class MergedNodesTest {
  private final Managers managers = new Managers();
  private final List<Vertx> nodes = new ArrayList<>();

  @AfterEach
  void close() throws Exception {
    within(60, Future.join(nodes.stream().map(Vertx::close).toList()));
  }

  @Test
  void aNodeRepliesToAMemberWhoseStateItHasNotReceived() throws Exception {
    start(managers.options());
    Vertx server = start(managers.options());
    within(30, server.eventBus().consumer("orders", order -> order.reply("done")).completion());
    GossipClusterOptions alone = managers.options();
    alone.getGossip().setSeeds(List.of());
    Vertx newcomer = start(alone);

    within(30, GossipClient.create(newcomer).join(List.of(managers.seed())));
    Waiting.until(
        server, 30, GossipClient.create(server)::members, all -> all.members().size() == 3);
    GossipClusterManager manager = GossipClusterManager.of(newcomer);
    Waiting.until(
        newcomer, 30, () -> Future.succeededFuture(manager.getNodes()), ids -> ids.size() == 3);

    assertThat(within(30, newcomer.eventBus().request("orders", "")).body()).isEqualTo("done");
  }

  @Test
  void theLookupOfANodeThatHasLeftFailsWithoutWaiting() throws Exception {
    Vertx stays = start(managers.options());
    GossipClusterManager manager = GossipClusterManager.of(stays);
    Vertx leaves = start(managers.options());
    String id = GossipClusterManager.of(leaves).getNodeId();
    within(30, leaves.close());
    Waiting.until(
        stays, 30, () -> Future.succeededFuture(manager.getNodes()), ids -> !ids.contains(id));

    Promise<NodeInfo> info = Promise.promise();
    manager.getNodeInfo(id, info);

    assertThat(info.future().cause()).hasMessageContaining("has left or has failed");
  }

  /** Without periodic repair, the state of a merged node never arrives by chance. */
  private Vertx start(GossipClusterOptions options) throws Exception {
    options.getGossip().setStateRepairIntervalMillis(0L);
    Vertx vertx = within(60, Managers.start(new GossipClusterManager(options), new VertxOptions()));
    nodes.add(vertx);
    return vertx;
  }
}
