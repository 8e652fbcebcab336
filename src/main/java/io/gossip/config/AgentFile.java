package io.gossip.config;

import io.gossip.config.input.ConfigReader;
import io.gossip.config.input.DidYouMean;
import io.gossip.config.input.OptionRule;
import io.gossip.node.GossipOptions;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The format of an agent's file, which has a top-level field for each of its variables. */
final class AgentFile {
  static final Map<String, Class<?>> TYPES =
      Variable.ofAgent().stream()
          .collect(Collectors.toUnmodifiableMap(Variable::key, Variable::type));

  /** The paths that also accept {@code off}. */
  static final Set<String> SWITCHES = Set.of(Variable.DB.key(), "storage.file");

  private AgentFile() {}

  static JsonObject read(Path file) {
    try {
      return new ConfigReader(TYPES).read(file);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("--config: " + e.getMessage(), e);
    }
  }

  /**
   * Returns the setting of a top-level field.
   *
   * @param source describes the field in the error for an unknown one
   */
  static Variable setting(String field, String source) {
    for (Variable setting : Variable.ofAgent()) {
      if (setting.key().equals(field)) {
        return setting;
      }
    }
    String hint =
        OptionRule.names(GossipOptions.class).contains(field)
            ? "; move it into \"" + Variable.GOSSIP.key() + "\""
            : DidYouMean.hint(field, Variable.ofAgent().stream().map(Variable::key).toList());
    throw new IllegalArgumentException(source + " is not an agent setting" + hint);
  }
}
