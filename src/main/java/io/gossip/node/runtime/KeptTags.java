package io.gossip.node.runtime;

import io.gossip.member.internal.Printable;
import io.gossip.node.GossipOptions;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Combines the tags that an earlier run ended with and the configured ones. */
@NullMarked
final class KeptTags {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.node.GossipNode");

  private KeptTags() {}

  /** Includes the configured tags, so that the next run can tell which of them have changed. */
  static JsonObject encode(Map<String, String> current, GossipOptions options) {
    return JsonObject.of("current", toJson(current), "configured", toJson(options.getTags()));
  }

  private static JsonObject toJson(Map<String, String> tags) {
    return new JsonObject(new TreeMap<String, Object>(tags));
  }

  /**
   * Applies the changes that were made at run time, except to tags whose configuration has changed.
   */
  static Map<String, String> restore(JsonObject stored, GossipOptions options) {
    JsonObject last = stored.getJsonObject("current");
    JsonObject configuredThen = stored.getJsonObject("configured");
    Map<String, String> configured = options.getTags();
    Map<String, String> tags = new TreeMap<>(configured);
    Stream.concat(last.fieldNames().stream(), configured.keySet().stream())
        .filter(name -> Objects.equals(configured.get(name), configuredThen.getString(name)))
        .forEach(name -> tags.compute(name, (same, value) -> last.getString(name)));
    try {
      new GossipOptions(options).setTags(tags).checkTogether();
      return tags;
    } catch (IllegalArgumentException e) {
      LOG.warn(
          "Starting with the configured tags only, instead of {}: {}",
          Printable.of(tags.toString()),
          Printable.of(String.valueOf(e.getMessage())));
      return configured;
    }
  }
}
