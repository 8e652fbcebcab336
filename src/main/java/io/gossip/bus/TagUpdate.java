package io.gossip.bus;

import io.gossip.bus.internal.Fields;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * A change to some of a peer's tags, sent to {@code gossip.tags.update}. The peer applies it
 * atomically and keeps its other tags.
 *
 * @param set the tags to add or replace
 * @param remove the names of the tags to remove, unless they are also set. Absent tags are ignored
 */
@NullMarked
public record TagUpdate(Map<String, String> set, Set<String> remove) {
  public TagUpdate {
    set = Map.copyOf(set);
    remove = Set.copyOf(remove);
  }

  /** Returns the tags that result from this change. */
  public Map<String, String> applyTo(Map<String, String> tags) {
    Map<String, String> result = new TreeMap<>(tags);
    result.keySet().removeAll(remove);
    result.putAll(set);
    return result;
  }

  /** Encodes this change in the format of {@code schema/tags-update.json}. */
  public JsonObject toJson() {
    return new JsonObject()
        .put("set", new JsonObject(new TreeMap<>(set)))
        .put("remove", new JsonArray(remove.stream().sorted().toList()));
  }

  /** Parses and validates a request body. */
  public static TagUpdate of(Object body) {
    Fields fields = Fields.ofRequest(body, "set", "remove");
    Map<String, String> set = fields.has("set") ? fields.texts("set") : Map.of();
    if (set.containsKey("")) {
      throw Fields.bad("set must not contain an empty name, was " + Fields.shown(set));
    }
    Set<String> remove = new HashSet<>();
    for (Object name : fields.has("remove") ? fields.array("remove") : new JsonArray()) {
      if (!(name instanceof String text)) {
        throw Fields.wrong("remove", "an array of strings", fields.array("remove"));
      }
      remove.add(text);
    }
    return new TagUpdate(set, remove);
  }
}
