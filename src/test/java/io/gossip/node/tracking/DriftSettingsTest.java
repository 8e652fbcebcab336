package io.gossip.node.tracking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.member.Bytes;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DriftSettingsTest {
  @Test
  void aSettingShowsTheValueOfEachSideThatHasOne() {
    assertEquals(
        JsonArray.of(
            JsonObject.of("name", "both", "here", "1", "there", "2"),
            JsonObject.of("name", "local", "here", "3")),
        differences(
            JsonObject.of("both", 1, "local", 3, "same", 4), JsonObject.of("both", 2, "same", 4)));
  }

  @Test
  void atMost64SettingsOf100CharactersAreListed() {
    JsonObject many = new JsonObject();
    for (int i = 0; i < 65; i++) {
      many.put("x".repeat(100) + i, 1);
    }
    assertThat(differences(new JsonObject(), many))
        .hasSize(64)
        .containsOnly(JsonObject.of("name", "x".repeat(100), "there", "1"));
  }

  private static JsonArray differences(JsonObject here, JsonObject there) {
    Bytes own = Bytes.ofText(JsonObject.of("hash", "1", "set", here).encode());
    Bytes other = Bytes.ofText(JsonObject.of("hash", "2", "set", there).encode());
    return Drift.of("a", own, Map.of("b", other))
        .getJsonArray("differing")
        .getJsonObject(0)
        .getJsonArray("settings");
  }
}
