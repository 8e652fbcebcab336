package io.gossip.node;

import io.gossip.protocol.sync.StoredTrials;
import io.gossip.protocol.sync.StoredTrials.Trial;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The form of {@link StoredTrials} in a store's setup record. */
@NullMarked
final class TrialsJson {
  private TrialsJson() {}

  static JsonObject encode(StoredTrials stored) {
    JsonArray trials = new JsonArray();
    for (Trial trial : stored.trials()) {
      trials.add(
          new JsonObject()
              .put("name", trial.name())
              .put("failedAt", trial.failedAt())
              .put("replacedAt", trial.replacedAt())
              .put("size", trial.size()));
    }
    JsonObject recent = new JsonObject();
    stored.recent().forEach(recent::put);
    return JsonObject.of("trials", trials, "recent", recent);
  }

  /** An earlier release stores no trials, so its replacements are final. */
  static StoredTrials decode(JsonObject json) {
    List<Trial> trials = new ArrayList<>();
    JsonArray array = json.getJsonArray("trials", new JsonArray());
    for (int i = 0; i < array.size(); i++) {
      JsonObject trial = array.getJsonObject(i);
      trials.add(
          new Trial(
              trial.getString("name"),
              trial.getLong("failedAt"),
              trial.getLong("replacedAt"),
              trial.getInteger("size")));
    }
    Map<String, Long> recent = new HashMap<>();
    JsonObject arrivals = json.getJsonObject("recent", new JsonObject());
    arrivals.fieldNames().forEach(name -> recent.put(name, arrivals.getLong(name)));
    return new StoredTrials(trials, recent);
  }
}
