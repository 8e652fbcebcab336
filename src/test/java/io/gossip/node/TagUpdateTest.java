package io.gossip.node;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.Schemas;
import io.gossip.bus.TagUpdate;
import io.gossip.client.GossipClient;
import io.gossip.testing.FakeGossip;
import io.vertx.core.Future;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class TagUpdateTest {
  private final LoopbackPeers peers = new LoopbackPeers();
  private final GossipClient client = peers.client("a");

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void concurrentChangesKeepEachOtherAndTheRemainingTags(boolean fake) throws Exception {
    Map<String, String> initial = Map.of("zone", "z1", "role", "web", "old", "1");
    if (fake) {
      FakeGossip.create(peers.vertx(), "a").tags(FakeGossip.SELF, initial);
    } else {
      peers.start(LoopbackPeers.quick("a").setTags(initial));
    }

    Future.all(client.setTag("role", "db"), client.setTag("new", ""), client.removeTag("old"))
        .await(30, SECONDS);
    Future<?> tooLarge =
        client.updateTags(new TagUpdate(Map.of("k", "v".repeat(600)), Set.of("zone")));

    assertEquals(
        413, assertThrows(ReplyException.class, () -> tooLarge.await(30, SECONDS)).failureCode());
    Map<String, String> expected = Map.of("zone", "z1", "role", "db", "new", "");
    assertEquals(expected, client.removeTag("absent").await(30, SECONDS));
    assertEquals(expected, client.members().await(30, SECONDS).members().get(0).tags());
  }

  @Test
  void aTagThatIsSetAndRemovedIsSet() {
    TagUpdate update = new TagUpdate(Map.of("k", "new"), Set.of("k"));

    assertEquals(Map.of("k", "new"), update.applyTo(Map.of("k", "old")));
    Schemas.assertValid("tags-update", update.toJson());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"set":{"":"v"}} | set must not contain an empty name
          {"set":{"k":1}}  | set.k must be a string
          {"remove":[1]}   | remove must be an array of strings
          {"remove":"k"}   | remove must be an array
          {"tags":{}}      | tags is not a field of this request
          """)
  void invalidRequestsNameTheField(String body, String message) {
    ReplyException failure =
        assertThrows(ReplyException.class, () -> TagUpdate.of(new JsonObject(body)));

    assertEquals(400, failure.failureCode());
    assertTrue(String.valueOf(failure.getMessage()).startsWith(message), failure.getMessage());
  }
}
