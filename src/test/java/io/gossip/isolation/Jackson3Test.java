package io.gossip.isolation;

import static io.gossip.Futures.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.LocalHttp;
import io.gossip.client.GossipClient;
import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.gossip.storage.StorageOptions;
import io.gossip.storage.StorageVerticle;
import io.gossip.web.WebOptions;
import io.gossip.web.WebVerticle;
import io.vertx.core.Vertx;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** The library jar in an application that has replaced Jackson 2 with Jackson 3. */
@EnabledIfSystemProperty(
    named = "jackson3",
    matches = "true",
    disabledReason = "needs the Jackson 3 class path of the platforms suite")
class Jackson3Test {
  /** Only a mapper can write it. */
  public record Order(int items) {}

  private static final JsonObject VALUE = JsonObject.of("order", new Order(2), "price", 0.5);
  private static final String ENCODED = "{\"order\":{\"items\":2},\"price\":0.5}";

  private final Deque<Vertx> running = new ArrayDeque<>();

  @TempDir private Path directory;

  @AfterEach
  void stop() throws Exception {
    while (!running.isEmpty()) {
      within(60, running.pop().close());
    }
  }

  @Test
  void jackson2IsAbsentAndTheApplicationKeepsItsMapper() throws Exception {
    assertThrows(
        ClassNotFoundException.class,
        () -> Class.forName("com.fasterxml.jackson.core.JsonFactory"));
    assertThat(Json.CODEC.getClass().getMethod("mapper").getReturnType().getName())
        .startsWith("tools.jackson.databind.");
    assertThat(Json.decodeValue("{\"items\":2}", Order.class)).isEqualTo(new Order(2));
  }

  @Test
  void theThreeVerticlesServeAndStoreState() throws Exception {
    WebVerticle web = new WebVerticle(new WebOptions().setPort(0));
    Vertx vertx = deploy(web);
    within(60, GossipClient.create(vertx).state().set("k", new JsonObject(ENCODED)));
    assertThat(within(60, GossipClient.create(vertx).event("e", VALUE)).payload().text())
        .isEqualTo(ENCODED);
    assertThat(within(60, LocalHttp.asOwner(vertx, web.actualPort(), "/api/v1/members")).toString())
        .contains("\"name\":\"a\"");
    stop();

    Vertx restarted = deploy(new WebVerticle(new WebOptions().setPort(0)));
    assertThat(within(60, GossipClient.create(restarted).state().get("k")).value().text())
        .isEqualTo(ENCODED);
  }

  @Test
  void aClusteredNodeKeepsJsonInAMap() throws Exception {
    GossipClusterOptions options =
        new GossipClusterOptions()
            .setGossip(LoopbackPeers.options("a"))
            .setSharedData("disk")
            .setExpectNodes(1)
            .setDataDirectory(directory.toString());
    Vertx node =
        within(
            60,
            Vertx.builder().withClusterManager(new GossipClusterManager(options)).buildClustered());
    running.push(node);
    var map = within(60, node.sharedData().<String, JsonObject>getClusterWideMap("m"));
    within(60, map.put("k", VALUE));
    assertThat(within(60, map.get("k")).encode()).isEqualTo(ENCODED);
  }

  private Vertx deploy(WebVerticle web) throws Exception {
    Vertx vertx = Vertx.vertx();
    running.push(vertx);
    StorageOptions storage = new StorageOptions().setFile(directory.resolve("a.db").toString());
    GossipVerticle peer = new GossipVerticle(LoopbackPeers.options("a").setStorage(true));
    for (var verticle : List.of(new StorageVerticle(storage), peer, web)) {
      within(60, vertx.deployVerticle(verticle));
    }
    return vertx;
  }
}
