package io.gossip.app;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every entry point keeps a member without a key off the network. */
@Timeout(60)
class KeylessMemberTest {
  enum EntryPoint {
    VERTICLE,
    VERTICLE_BY_NAME,
    JSON,
    OPTIONS,
    FOUR_INSTANCES,
    SHARED_DATA,
    CLUSTER_MANAGER
  }

  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  @ParameterizedTest
  @EnumSource
  void aSeedOnAnotherHostFailsTheStartAndLeavesNothingRunning(EntryPoint entry) {
    GossipOptions options = new GossipOptions().setPort(0).setSeeds(List.of("192.0.2.1"));

    assertThatThrownBy(() -> await(start(entry, options)))
        .hasMessageStartingWith("The seed 192.0.2.1 is not a loopback address")
        .hasMessageContainingAll("encrypt", "gossip keygen", "none");
    assertThat(vertx.deploymentIDs()).isEmpty();
  }

  private Future<?> start(EntryPoint entry, GossipOptions options) {
    JsonObject file = JsonObject.of("gossip", options.toJson());
    return switch (entry) {
      case VERTICLE -> vertx.deployVerticle(new GossipVerticle(options));
      case VERTICLE_BY_NAME ->
          vertx.deployVerticle(
              GossipVerticle.class.getName(), new DeploymentOptions().setConfig(options.toJson()));
      case JSON -> Gossip.start(vertx, file);
      case OPTIONS -> Gossip.start(vertx, null, options, null);
      case FOUR_INSTANCES ->
          vertx.deployVerticle(
              MemberVerticle::new, new DeploymentOptions().setConfig(file).setInstances(4));
      case SHARED_DATA ->
          Gossip.start(vertx, file.put("sharedData", "memory").put("expectNodes", 3));
      case CLUSTER_MANAGER ->
          Vertx.builder()
              .withClusterManager(
                  new GossipClusterManager(
                      new GossipClusterOptions(file).setSharedData("memory").setExpectNodes(1)))
              .buildClustered();
    };
  }
}
