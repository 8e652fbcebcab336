package io.gossip.bus.internal;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.Locale;
import java.util.PriorityQueue;
import java.util.function.Function;
import java.util.stream.Stream;

/** The request and the response of {@code gossip.cluster}. Every list in a response is bounded. */
public final class ClusterStatus {
  public static final int MAX_ITEMS = 100;

  /** The length of a filter, and the length at which a listed name is cut. */
  public static final int MAX_NAME_LENGTH = 200;

  private static final int MAX_NODES_PER_ADDRESS = 10;

  private ClusterStatus() {}

  /** Returns the filter of a request, or an empty string if it has none. */
  public static String filter(Object body) {
    Fields fields = Fields.ofRequest(body, "filter");
    String filter = fields.has("filter") ? fields.text("filter") : "";
    if (filter.length() > MAX_NAME_LENGTH) {
      throw Fields.wrong("filter", "at most " + MAX_NAME_LENGTH + " characters long", filter);
    }
    return filter;
  }

  /** The response for a cluster without Vert.x nodes. */
  public static JsonObject empty() {
    JsonObject consumers =
        new JsonObject().put("nodes", new JsonArray()).put("addresses", new JsonArray());
    return eventBus(consumers, "");
  }

  /** Builds the event bus part of the response from a {@link ConsumersAnswer}. */
  public static JsonObject eventBus(JsonObject consumers, String filter) {
    return new JsonObject()
        .put(
            "nodes",
            list(objects(consumers, "nodes"), node -> node.getString("name"), "", node -> node))
        .put(
            "addresses",
            list(
                objects(consumers, "addresses"),
                address -> address.getString("address"),
                filter,
                ClusterStatus::address));
  }

  private static Stream<JsonObject> objects(JsonObject parent, String field) {
    return parent.getJsonArray(field).stream().map(JsonObject.class::cast);
  }

  private static JsonObject address(JsonObject address) {
    JsonObject byNode = address.getJsonObject("nodes");
    JsonArray nodes = new JsonArray();
    byNode.fieldNames().stream()
        .sorted()
        .limit(MAX_NODES_PER_ADDRESS)
        .forEach(
            name ->
                nodes.add(
                    new JsonObject().put("name", name).put("consumers", byNode.getLong(name))));
    return named(address.getString("address"))
        .put("consumers", byNode.fieldNames().stream().mapToLong(byNode::getLong).sum())
        .put("nodeCount", byNode.size())
        .put("nodes", nodes);
  }

  /** Lists the first items by name whose name contains the filter, ignoring case. */
  public static <T> JsonObject list(
      Stream<T> all, Function<T, String> name, String filter, Function<T, JsonObject> toJson) {
    return list(all, name, filter, Comparator.comparing(name), toJson);
  }

  /** Lists the first matching items in the given order, in one pass and in constant space. */
  public static <T> JsonObject list(
      Stream<T> all,
      Function<T, String> name,
      String filter,
      Comparator<T> order,
      Function<T, JsonObject> toJson) {
    String wanted = filter.toLowerCase(Locale.ROOT);
    PriorityQueue<T> kept = new PriorityQueue<>(order.reversed());
    int total = 0;
    int matching = 0;
    for (var items = all.iterator(); items.hasNext(); total++) {
      T item = items.next();
      if (wanted.isEmpty() || name.apply(item).toLowerCase(Locale.ROOT).contains(wanted)) {
        matching++;
        if (kept.size() < MAX_ITEMS) {
          kept.add(item);
        } else if (order.compare(item, kept.element()) < 0) {
          kept.remove();
          kept.add(item);
        }
      }
    }
    return new JsonObject()
        .put("total", total)
        .put("matching", matching)
        .put("items", new JsonArray(kept.stream().sorted(order).map(toJson).toList()));
  }

  /** Starts an item. A name that is too long is cut and ends with an ellipsis. */
  public static JsonObject named(String name) {
    if (name.length() <= MAX_NAME_LENGTH) {
      return new JsonObject().put("name", name);
    }
    int end = MAX_NAME_LENGTH - (Character.isLowSurrogate(name.charAt(MAX_NAME_LENGTH)) ? 1 : 0);
    return new JsonObject().put("name", name.substring(0, end) + "…");
  }
}
