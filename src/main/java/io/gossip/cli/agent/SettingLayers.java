package io.gossip.cli.agent;

import io.gossip.bus.ConfigReader;
import io.gossip.bus.DidYouMean;
import io.gossip.bus.OptionRule;
import io.gossip.cli.common.WrongUsage;
import io.gossip.config.Expansion;
import io.gossip.config.MisnamedVariables;
import io.gossip.config.Replacement;
import io.gossip.config.Variable;
import io.gossip.node.GossipOptions;
import io.gossip.storage.StorageOptions;
import io.gossip.web.WebOptions;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Settings from their layers, the strongest added last: a later layer replaces a setting as a
 * whole, except as {@link Replacement} says. Keeps where each came from, so that a wrong one can be
 * named.
 */
public final class SettingLayers {
  private record Value(Object value, String source) {}

  private final Map<AgentSetting, Value> values = new EnumMap<>(AgentSetting.class);
  private JsonObject written = new JsonObject();

  /**
   * Adds a JSON or YAML file; a field that is no setting is wrong, as it is most likely misspelt.
   */
  public SettingLayers file(Path file) {
    return file(file, System.getenv());
  }

  /** Adds a file whose references to variables are expanded from the given environment. */
  SettingLayers file(Path file, Map<String, String> environment) {
    for (Map.Entry<String, Object> field : read(file, environment)) {
      String source = "\"" + OptionRule.shown(field.getKey()) + "\" in " + file;
      AgentSetting setting =
          AgentSetting.ofKey(field.getKey())
              .orElseThrow(() -> new WrongUsage(source + " is not an agent setting" + hint(field)));
      if (field.getValue() != null) { // as in options, null is "not set"
        put(setting, source, () -> setting.shared().checked(field.getValue()));
      }
    }
    return this;
  }

  /**
   * Adds {@code GOSSIP_…} variables; others are not ours to judge (Kubernetes sets such names). An
   * empty one is not set: compose files pass on such for what nobody has set.
   */
  SettingLayers environment(Map<String, String> environment) {
    for (AgentSetting setting : AgentSetting.values()) {
      if (setting.shared().isSet(environment)) {
        put(setting, setting.variable(), () -> setting.shared().read(environment).orElseThrow());
      }
    }
    return this;
  }

  /** Adds a flag of the command line; null means that it was not given. */
  public SettingLayers flag(AgentSetting setting, Object value) {
    if (value != null) {
      replace(setting, value, setting.flag());
    }
    return this;
  }

  /**
   * Reads one setting.
   *
   * @param reader turns the value into what is needed; its {@link IllegalArgumentException} is the
   *     rule that is broken
   * @return empty if no layer sets it
   */
  public <V, T> Optional<T> get(AgentSetting setting, Class<V> type, Function<V, T> reader) {
    Value value = values.get(setting);
    if (value == null) {
      return Optional.empty();
    }
    try {
      return Optional.of(reader.apply(type.cast(value.value())));
    } catch (IllegalArgumentException e) {
      throw new WrongUsage(value.source() + ": " + e.getMessage());
    }
  }

  /** The member name in the file, before its variables are expanded. */
  Optional<String> writtenName() {
    Object name = written.getValue(AgentSetting.NAME.key());
    if (name == null && written.getValue(AgentSetting.GOSSIP.key()) instanceof JsonObject gossip) {
      name = gossip.getValue(AgentSetting.NAME.key());
    }
    return name instanceof String text ? Optional.of(text) : Optional.empty();
  }

  /**
   * Warns if the setting {@code tags} has removed any of these tags of the section {@code gossip}.
   */
  void warnOfRemovedTags(Set<String> before, GossipOptions result) {
    Value tags = values.get(AgentSetting.TAGS);
    if (tags != null) {
      Replacement.warnOfRemoved(tags.source(), "gossip.tags", before, result.getTags().keySet());
    }
  }

  /** Returns a warning for each variable that has no effect on the agent. */
  List<String> misnamed(Map<String, String> environment) {
    List<String> warnings = new ArrayList<>(MisnamedVariables.warnings(environment, written));
    if (Variable.SHARED_DATA.isSet(environment)) {
      warnings.add("ignoring GOSSIP_SHARED_DATA, which only an application supports");
    }
    return warnings;
  }

  private JsonObject read(Path file, Map<String, String> environment) {
    Map<String, Class<?>> types = new HashMap<>();
    for (AgentSetting setting : AgentSetting.values()) {
      types.put(setting.key(), setting.shared().type());
    }
    types.put(AgentSetting.GOSSIP.key(), GossipOptions.class);
    types.put(AgentSetting.STORAGE.key(), StorageOptions.class);
    types.put(AgentSetting.WEB_OPTIONS.key(), WebOptions.class);
    try {
      written = new ConfigReader(types).read(file);
    } catch (IllegalArgumentException e) {
      throw new WrongUsage("--config: " + e.getMessage());
    }
    try {
      Set<String> switches = Set.of(AgentSetting.DB.key(), "storage.file");
      return new Expansion(file.toString(), environment, switches).apply(written, types);
    } catch (IllegalArgumentException e) {
      throw new WrongUsage(e.getMessage());
    }
  }

  private interface Source {
    Object read();
  }

  private void put(AgentSetting setting, String source, Source value) {
    try {
      replace(setting, value.read(), source);
    } catch (IllegalArgumentException e) {
      throw new WrongUsage(source + ": " + e.getMessage());
    }
  }

  private void replace(AgentSetting setting, Object value, String source) {
    Value old = values.get(setting);
    if (old != null
        && old.value() instanceof JsonObject before
        && value instanceof JsonObject given) {
      JsonObject after = Replacement.of(setting.shared(), before, given);
      List<String> set =
          before.fieldNames().stream().filter(name -> before.getValue(name) != null).toList();
      Replacement.warnOfRemoved(source, setting.key(), set, after.fieldNames());
      values.put(
          setting,
          new Value(after, after.equals(given) ? source : source + " with " + old.source()));
    } else {
      values.put(setting, new Value(value, source));
    }
  }

  private static String hint(Map.Entry<String, Object> field) {
    if (OptionRule.names(GossipOptions.class).contains(field.getKey())) {
      return "; move it into \"" + AgentSetting.GOSSIP.key() + "\"";
    }
    return DidYouMean.hint(
        field.getKey(), Arrays.stream(AgentSetting.values()).map(AgentSetting::key).toList());
  }
}
