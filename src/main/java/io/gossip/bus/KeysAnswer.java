package io.gossip.bus;

import io.gossip.bus.internal.Fields;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.TreeMap;

/**
 * The result of a key operation.
 *
 * @param members the number of members queried, including this peer
 * @param obeyed the number of members on which the operation succeeded; the others failed or timed
 *     out
 * @param keys the number of members that have each base64-encoded key; set only for a list
 *     operation
 * @param errors error messages, by member name
 */
public record KeysAnswer(
    int members, int obeyed, Map<String, Integer> keys, Map<String, String> errors) {
  public KeysAnswer {
    keys = Map.copyOf(keys);
    errors = Map.copyOf(errors);
  }

  /**
   * Returns whether the operation succeeded on every member, which makes the next step of a
   * rotation safe.
   */
  public boolean complete() {
    return obeyed >= members;
  }

  public JsonObject toJson() {
    JsonObject counts = new JsonObject();
    new TreeMap<>(keys).forEach(counts::put);
    JsonObject texts = new JsonObject();
    new TreeMap<>(errors).forEach(texts::put);
    return new JsonObject()
        .put("members", members)
        .put("obeyed", obeyed)
        .put("keys", counts)
        .put("errors", texts);
  }

  public static KeysAnswer ofJson(JsonObject json) {
    Fields fields = Fields.of(json);
    Map<String, Integer> keys = new TreeMap<>();
    Fields counts = Fields.of(fields.object("keys"));
    fields.object("keys").fieldNames().forEach(key -> keys.put(key, (int) counts.number(key)));
    return new KeysAnswer(
        (int) fields.number("members"),
        (int) fields.number("obeyed"),
        keys,
        fields.texts("errors"));
  }
}
