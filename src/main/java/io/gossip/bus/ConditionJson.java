package io.gossip.bus;

import io.gossip.member.Condition;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** The {@code conditions} of {@code gossip.stats}. */
public final class ConditionJson {
  private static final String FIELD = "conditions";

  private ConditionJson() {}

  /** Adds the field, unless there are no conditions. */
  public static JsonObject addTo(JsonObject stats, List<Condition> conditions) {
    return conditions.isEmpty()
        ? stats
        : stats.put(FIELD, new JsonArray(conditions.stream().map(ConditionJson::encode).toList()));
  }

  /** Empty for peers of earlier releases. */
  public static List<Condition> of(JsonObject stats) {
    return stats.getJsonArray(FIELD, new JsonArray()).stream()
        .map(each -> decode(Fields.of(each)))
        .toList();
  }

  private static JsonObject encode(Condition condition) {
    return new JsonObject()
        .put("code", condition.code())
        .put("text", condition.text())
        .put("members", new JsonArray(condition.members()))
        .put("since", condition.since());
  }

  private static Condition decode(Fields fields) {
    return new Condition(
        fields.text("code"),
        fields.text("text"),
        fields.array("members").stream().map(String::valueOf).toList(),
        fields.number("since"));
  }
}
