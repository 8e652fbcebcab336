package io.gossip.bus.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.Schemas;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClusterStatusTest {
  @Test
  void manyAddressesAndNodesGiveABoundedResponse() {
    JsonObject everywhere = new JsonObject();
    IntStream.range(0, 50).forEach(i -> everywhere.put("node-" + i, 2));
    JsonArray addresses = new JsonArray();
    for (int i = 19_999; i >= 10_000; i--) {
      addresses.add(new JsonObject().put("address", "a" + i).put("nodes", everywhere));
    }
    JsonObject consumers =
        new JsonObject().put("nodes", new JsonArray()).put("addresses", addresses);

    JsonObject status = ClusterStatus.eventBus(consumers, "");
    Schemas.assertValid("cluster", status);
    assertTrue(status.encode().length() < 50_000);
    JsonObject listed = status.getJsonObject("addresses");
    assertEquals(10_000, listed.getInteger("total"));
    assertEquals("a10000", listed.getJsonArray("items").getJsonObject(0).getString("name"));
    JsonObject last = listed.getJsonArray("items").getJsonObject(99);
    assertEquals("a10099", last.getString("name"));
    assertEquals(100, last.getInteger("consumers"));
    assertEquals(50, last.getInteger("nodeCount"));

    JsonObject filtered = ClusterStatus.eventBus(consumers, "A1999").getJsonObject("addresses");
    assertEquals(10, filtered.getInteger("matching"));
  }

  @Test
  void aLongNameIsCutBetweenCharacters() {
    String start = "x".repeat(199);
    assertEquals(start + "y", ClusterStatus.named(start + "y").getString("name"));
    assertEquals(start + "y…", ClusterStatus.named(start + "yz").getString("name"));
    assertEquals(start + "…", ClusterStatus.named(start + "😀").getString("name"));
  }
}
