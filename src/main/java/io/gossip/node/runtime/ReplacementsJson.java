package io.gossip.node.runtime;

import io.gossip.core.peer.PendingReplacements;
import io.gossip.core.peer.PendingReplacements.Probation;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** The field {@code trials} of the stored setup: for each member, its probation or its arrival. */
@NullMarked
final class ReplacementsJson {
  private static final String FAILED_AT = "failedAt";
  private static final String REPLACED_AT = "replacedAt";
  private static final String SIZE = "size";
  private static final String ARRIVED_AT = "arrivedAt";

  private ReplacementsJson() {}

  static JsonObject encode(PendingReplacements pending) {
    JsonObject json = new JsonObject();
    pending.arrivals().forEach((name, at) -> json.put(name, JsonObject.of(ARRIVED_AT, at)));
    for (Probation probation : pending.probations().values()) {
      json.put(
          probation.name(),
          JsonObject.of(
              FAILED_AT,
              probation.failedAt(),
              REPLACED_AT,
              probation.replacedAt(),
              SIZE,
              probation.size()));
    }
    return json;
  }

  static PendingReplacements decode(JsonObject json) {
    Map<String, Probation> probations = new TreeMap<>();
    Map<String, Long> arrivals = new TreeMap<>();
    for (String name : json.fieldNames()) {
      JsonObject row = json.getJsonObject(name);
      if (row.containsKey(ARRIVED_AT)) {
        arrivals.put(name, row.getLong(ARRIVED_AT));
      } else {
        probations.put(
            name,
            new Probation(
                name, row.getLong(FAILED_AT), row.getLong(REPLACED_AT), row.getLong(SIZE)));
      }
    }
    return new PendingReplacements(probations, arrivals);
  }
}
