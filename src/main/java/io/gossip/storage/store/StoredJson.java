package io.gossip.storage.store;

import io.gossip.isolation.JsonFormat;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Parses stored records. Earlier releases wrote them with the application's Jackson mapper, which
 * may have quoted numbers and booleans, unwrapped arrays of one element and omitted empty strings.
 */
public final class StoredJson {
  private static final Set<String> INTEGERS =
      Set.of(
          "alive",
          "at",
          "away",
          "counter",
          "expiresAt",
          "failed",
          "generation",
          "health",
          "incarnation",
          "leaving",
          "left",
          "limitMillis",
          "port",
          "reserved",
          "seen",
          "seq",
          "since",
          "status",
          "suspect",
          "until");
  private static final Set<String> DECIMALS = Set.of("millis", "penalty", "rttMillis", "suspicion");
  private static final Set<String> BOOLEANS = Set.of("deleted", "forgotten", "self", "stale");
  private static final Set<String> ARRAYS =
      Set.of(
          "attempts",
          "audit",
          "confirmers",
          "disagreements",
          "events",
          "names",
          "notes",
          "peers",
          "state");

  /** The required strings that can be empty, by the field that contains their object. */
  private static final Map<String, List<String>> STRINGS =
      Map.of(
          "accusation", List.of("accuser"),
          "audit", List.of("from", "action", "outcome"),
          "member", List.of("host"),
          "notes", List.of("text"));

  /** Users choose the names and types within these fields. */
  private static final Set<String> OPAQUE = Set.of("tags", "value");

  private StoredJson() {}

  /** Returns the record as the default mapper would have written it. */
  public static JsonObject parse(String text) {
    JsonObject record = JsonFormat.exactObject(text);
    normalize("", record);
    return record;
  }

  /** Returns the array as the default mapper would have written it. */
  public static JsonArray parseArray(String text) {
    return asArray(Objects.requireNonNull(JsonFormat.value(text)));
  }

  private static JsonArray asArray(Object value) {
    return value instanceof JsonArray array ? array : new JsonArray().add(value);
  }

  private static void normalize(String parent, @Nullable Object json) {
    if (json instanceof JsonArray array) {
      array.forEach(element -> normalize(parent, element));
    } else if (json instanceof JsonObject object) {
      for (String field : object.fieldNames()) {
        Object value = object.getValue(field);
        if (value instanceof String text && INTEGERS.contains(field)) {
          object.put(field, Long.parseLong(text));
        } else if (value instanceof String text && DECIMALS.contains(field)) {
          object.put(field, Double.parseDouble(text));
        } else if (("true".equals(value) || "false".equals(value)) && BOOLEANS.contains(field)) {
          object.put(field, "true".equals(value));
        } else if (!OPAQUE.contains(field)) {
          normalize(field, value);
          // A member's "state" is a string.
          if (value != null && ARRAYS.contains(field) && !parent.equals("member")) {
            object.put(field, asArray(value));
          }
        }
      }
      STRINGS
          .getOrDefault(parent, List.of())
          .forEach(field -> object.getMap().putIfAbsent(field, ""));
    }
  }
}
