package io.gossip.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.node.GossipOptions;
import io.gossip.storage.StorageOptions;
import io.gossip.web.WebOptions;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GossipClusterOptionsTest {
  @Test
  void jsonAndCopiesHoldAllOptions() {
    GossipClusterOptions options =
        new GossipClusterOptions()
            .setGossip(new GossipOptions().setName("a").setSeeds(List.of("10.0.0.1")))
            .setStorage(new StorageOptions().setFile("a.db"))
            .setWeb(new WebOptions().setPort(8081))
            .setJoinMillis(1)
            .setStartAlone(false)
            .setConfirmMillis(2)
            .setDrainMillis(0)
            .setMaxAvoidedPercent(34)
            .setExpectNodes(2)
            .setTakeoverDelayMillis(7)
            .setHandoverMillis(9_000)
            .setMaxValueBytes(2_048)
            .setMaxDataBytes(1_000_000)
            .setMaxQueuedCalls(7)
            .setMaxQueuedBytes(4_096)
            .setClient(true)
            .setDataId(1_800_000_000_000_001L)
            .setVoters(5)
            .setReplaceMillis(100)
            .setRestartMillis(1_000);
    JsonObject json = options.toJson();
    assertEquals("a", json.getJsonObject("gossip").getString("name"));
    assertEquals(json, new GossipClusterOptions(json).toJson());
    assertEquals(json, new GossipClusterOptions(options).toJson());
    for (Map.Entry<String, Object> each : new GossipClusterOptions().toJson()) {
      assertEquals(false, each.getValue().equals(json.getValue(each.getKey())), each.getKey());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                                           | 30000
          {"startAlone": true}                         | 30000
          {"expectNodes": 1}                           | 30000
          {"expectNodes": 2}                           | 30000
          {"expectNodes": 2, "takeoverDelayMillis": 7} | 7
          """)
  void expectNodesDoesNotAffectTheWaitAlsoInCopies(String json, int millis) {
    GossipClusterOptions options = new GossipClusterOptions(new JsonObject(json));
    assertEquals(millis, options.getTakeoverDelayMillis());
    assertEquals(millis, new GossipClusterOptions(options).getTakeoverDelayMillis());
    assertEquals(millis, new GossipClusterOptions(options.toJson()).getTakeoverDelayMillis());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          port     | move it into the section gossip or web
          gosip    | did you mean gossip?
          greeting | pass only this library's settings, whose sections are eventBus, gossip, storage, web
          """)
  void anUnknownFieldGetsAHint(String field, String hint) {
    assertEquals(
        field + " is not a known option; " + hint,
        assertThrows(
                IllegalArgumentException.class,
                () -> new GossipClusterOptions(JsonObject.of(field, 1)))
            .getMessage());
  }

  @Test
  void anInvalidValueIsReportedWithItsRule() {
    Map.of(
            "{\"joinMillis\":0}",
            "joinMillis must be between 1 and 600000, was 0",
            "{\"confirmMillis\":60001}",
            "confirmMillis must be between 1 and 60000, was 60001",
            "{\"dataId\":-1}",
            "dataId must be 0 or more, was -1",
            "{\"voters\":2}",
            "voters must be 1, 3 or 5, was 2",
            "{\"restartMillis\":9}",
            "restartMillis must be between 1000 and 86400000, was 9",
            "{\"startAlone\":1}",
            "startAlone must be true or false, was 1",
            "{\"gossip\":[]}",
            "gossip must be an object, was an array",
            "{\"web\":8081}",
            "web must be an object, was 8081",
            "{\"seeds\":[]}",
            "seeds is not a known option; move it into the section gossip")
        .forEach(
            (json, message) ->
                assertEquals(
                    message,
                    assertThrows(
                            IllegalArgumentException.class,
                            () -> new GossipClusterOptions(new JsonObject(json)))
                        .getMessage()));
  }
}
