package io.gossip.bus.internal;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * A request of {@code gossip.routing}.
 *
 * @param inUse the members that the caller sends traffic to
 * @param avoided the members that the caller currently avoids
 */
public record RoutingRequest(Set<String> inUse, Set<String> avoided) {
  private static final String UNRESPONSIVE = "unresponsive";

  /** Parses and validates a request body. */
  public static RoutingRequest of(Object body) {
    Fields fields = Fields.ofRequest(body, "inUse", "avoided");
    return new RoutingRequest(
        names(fields, "inUse"), fields.has("avoided") ? names(fields, "avoided") : Set.of());
  }

  private static Set<String> names(Fields fields, String field) {
    Set<String> names = new TreeSet<>();
    JsonArray array = fields.array(field);
    for (int i = 0; i < array.size(); i++) {
      if (!(array.getValue(i) instanceof String name)) {
        throw Fields.wrong(field + "[" + i + "]", "a string", array.getValue(i));
      }
      names.add(name);
    }
    return names;
  }

  public JsonObject toJson() {
    return new JsonObject()
        .put("inUse", new JsonArray(List.copyOf(inUse)))
        .put("avoided", new JsonArray(List.copyOf(avoided)));
  }

  /** Encodes the reply. */
  public static JsonObject reply(List<String> unresponsive) {
    return new JsonObject().put(UNRESPONSIVE, new JsonArray(unresponsive));
  }

  /** Decodes the reply. */
  public static List<String> unresponsive(JsonObject reply) {
    return reply.getJsonArray(UNRESPONSIVE).stream().map(String.class::cast).toList();
  }
}
