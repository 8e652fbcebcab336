package io.gossip.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LocalBus;
import io.gossip.member.MemberState;
import io.gossip.storage.StorageOptions;
import io.gossip.storage.StorageVerticle;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The usual end of an application is {@code vertx.close()}, which stops all verticles at once. */
@Timeout(120)
class LastEventsTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"sqlite", "file"})
  void closingVertxKeepsTheLastEvents(String kind) throws Exception {
    StorageOptions store =
        new StorageOptions()
            .setAddress("a")
            .setKind(kind)
            .setFile(folder.resolve("store").toString())
            .setBatchMillis(60_000);
    LoopbackPeers others = new LoopbackPeers();
    try (others) {
      GossipVerticle b = others.start("b");
      Vertx application = Vertx.vertx();
      application.deployVerticle(new StorageVerticle(store)).await(20, TimeUnit.SECONDS);
      GossipOptions options =
          LoopbackPeers.quick("a")
              .setStorage(true)
              .setSeeds(List.of("127.0.0.1:" + b.actualPort()));
      application.deployVerticle(new GossipVerticle(options)).await(20, TimeUnit.SECONDS);
      others.awaitView("b", 20, Map.of("a", MemberState.ALIVE, "b", MemberState.ALIVE));
      application.close().await(30, TimeUnit.SECONDS);
    }
    Vertx later = Vertx.vertx();
    try {
      later.deployVerticle(new StorageVerticle(store)).await(20, TimeUnit.SECONDS);
      JsonObject film =
          new LocalBus(later)
              .request(new Addresses("a").film(), new JsonObject().put("from", 0))
              .await(20, TimeUnit.SECONDS);
      JsonObject last =
          film.getJsonArray("events").getJsonObject(film.getJsonArray("events").size() - 1);
      assertEquals("member-leave", last.getString("type"), film.encode());
      assertEquals("a", last.getJsonObject("member").getString("name"), film.encode());
    } finally {
      later.close().await(20, TimeUnit.SECONDS);
    }
  }
}
