package io.gossip.bus.internal;

import io.gossip.member.Bytes;
import io.gossip.member.Member;
import io.gossip.member.StateEntry;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The reply to {@code gossip.consumers}: the consumers of each address on a clustered event bus.
 */
public final class ConsumersAnswer {
  private ConsumersAnswer() {}

  /**
   * Builds the reply from the registrations that present members publish.
   *
   * @param address the only address to list; empty for all
   * @param state the shared state of all members
   */
  public static JsonObject of(
      Optional<String> address, Collection<Member> members, List<StateEntry> state) {
    Map<String, VertxNode> nodes = new TreeMap<>();
    members.stream()
        .filter(member -> member.state().present())
        .forEach(
            member ->
                state.stream()
                    .filter(entry -> entry.peer().equals(member.name()))
                    .filter(entry -> entry.key().equals(VertxNode.KEY))
                    .filter(entry -> read(entry, VertxNode::hasEventBus).orElse(false))
                    .flatMap(entry -> read(entry, VertxNode::of).stream())
                    .forEach(node -> nodes.put(member.name(), node)));
    Map<String, Integer> served = new HashMap<>();
    Map<String, JsonObject> consumers = new TreeMap<>();
    for (StateEntry entry : state) {
      VertxNode node = nodes.get(entry.peer());
      if (node != null && Registrations.isKey(entry.key())) {
        Registrations told =
            read(entry, value -> Registrations.decode(value, UnaryOperator.identity()))
                .orElse(Registrations.NONE);
        if (told.run().equals(node.run())) {
          served.merge(entry.peer(), told.size(), Integer::sum);
          told.forEach(
              (each, handlers) -> {
                if (address.isEmpty() || address.get().equals(each)) {
                  consumers
                      .computeIfAbsent(each, first -> new JsonObject())
                      .put(entry.peer(), handlers);
                }
              });
        }
      }
    }
    JsonArray bus = new JsonArray();
    nodes.forEach(
        (name, node) ->
            bus.add(
                new JsonObject()
                    .put("name", name)
                    .put("host", node.host())
                    .put("port", node.port())
                    .put("addresses", served.getOrDefault(name, 0))));
    JsonArray all = new JsonArray();
    consumers.forEach(
        (each, handlers) -> all.add(new JsonObject().put("address", each).put("nodes", handlers)));
    return new JsonObject().put("nodes", bus).put("addresses", all);
  }

  /** Ignores a malformed entry, because another member may have written anything. */
  private static <T> Optional<T> read(StateEntry entry, Function<Bytes, T> reader) {
    try {
      return Optional.of(reader.apply(entry.value()));
    } catch (RuntimeException e) {
      return Optional.empty();
    }
  }
}
