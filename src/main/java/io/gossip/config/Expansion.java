package io.gossip.config;

import io.gossip.config.Placeholders.Use;
import io.gossip.config.input.ConfigReader;
import io.gossip.config.input.OptionRule;
import io.gossip.member.internal.Printable;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the environment to a parsed configuration file. Because the file is parsed first, a
 * variable can supply one value but cannot change the structure around it.
 */
final class Expansion {
  private static final Logger LOG = LoggerFactory.getLogger(Expansion.class);

  /** Shell commands, whose variables the shell expands each time it runs them. */
  private static final String COMMANDS = Variable.ON_QUERY.key();

  /** Other members compare these, so they keep any quotes that earlier releases have kept. */
  private static final Set<String> TEXTS = Set.of("name", "label");

  private static final Set<String> WITH_PORT =
      Set.of("bind", "advertise", "join", "web", "seeds", "dnsServer");

  private final String file;
  private final Map<String, String> environment;
  private final Set<String> switches;

  /**
   * Creates the expansion of one file.
   *
   * @param file the name for messages
   * @param switches the path fields that also accept {@code off}, such as {@code storage.file}
   */
  Expansion(String file, Map<String, String> environment, Set<String> switches) {
    this.file = file;
    this.environment = environment;
    this.switches = switches;
  }

  /**
   * Returns an expanded copy. An option that expands to nothing becomes {@code null}. Blocks.
   *
   * @param types the types of the top-level fields
   * @throws IllegalArgumentException with the field, the file and the cause
   */
  JsonObject apply(JsonObject written, Map<String, Class<?>> types) {
    try {
      MisplacedOptions.check(written, types);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
    }
    return options("", written, types);
  }

  private JsonObject options(String prefix, JsonObject written, Map<String, Class<?>> types) {
    JsonObject expanded = new JsonObject();
    for (String name : written.fieldNames()) {
      Class<?> type = types.get(name);
      Object value = written.getValue(name);
      // An unknown field is reported later, with a suggestion.
      expanded.put(name, type == null ? value : option(prefix + name, value, type));
    }
    return expanded;
  }

  private @Nullable Object option(String field, @Nullable Object value, Class<?> type) {
    if (value instanceof JsonObject section && type != Map.class) {
      return options(field + ".", section, ConfigReader.fieldTypes(type));
    }
    try {
      Object expanded = field.equals(COMMANDS) ? value : expand(field, value, type);
      if (expanded instanceof JsonObject strings) {
        MisplacedKey.checkIndentation(source(field), strings);
      }
      return expanded;
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(source(field) + ": " + e.getMessage(), e);
    }
  }

  private @Nullable Object expand(String field, @Nullable Object value, Class<?> type) {
    if (value instanceof JsonArray list) {
      return list(field, list);
    }
    if (value instanceof JsonObject map) {
      return map(field, map);
    }
    return value instanceof String text ? scalar(field, text, type) : value;
  }

  private JsonArray list(String field, JsonArray written) {
    JsonArray expanded = new JsonArray();
    for (Object item : written) {
      Object value = item instanceof String text ? scalar(field, text, String.class) : item;
      if (value != null || item == null) {
        expanded.add(value);
      }
    }
    return expanded;
  }

  private JsonObject map(String field, JsonObject written) {
    JsonObject expanded = new JsonObject();
    for (String name : written.fieldNames()) {
      Object value = written.getValue(name);
      expanded.put(name, value instanceof String text ? entry(field, name, text) : value);
    }
    return expanded;
  }

  /** A tag is free text, such as a template for another program, and must not prevent a start. */
  private String entry(String field, String name, String written) {
    if (!lastPart(field).equals(Variable.TAGS.key())) {
      return text(field, written, Use.SETTING);
    }
    try {
      return text(field, written, Use.TEXT);
    } catch (IllegalArgumentException e) {
      LOG.warn(
          "{}: the tag {} is read literally: {}",
          source(field),
          Printable.of(OptionRule.shown(name)),
          e.getMessage());
      return written;
    }
  }

  private @Nullable Object scalar(String field, String written, Class<?> type) {
    String text = text(field, written, use(field));
    if (DataPaths.isPath(field)) {
      text = DataPaths.resolve(field, written, text, switches.contains(field));
      DataPaths.checkUnquoted(field, Placeholders.expand(written, environment, Use.TEXT), text);
    }
    boolean changed = !text.equals(written);
    if (changed && text.isEmpty()) {
      return null;
    }
    if (type == List.class && !text.isBlank()) {
      return SettingText.list(text);
    }
    if (changed && type == Map.class) {
      return SettingText.tags(text);
    }
    return text;
  }

  private String text(String field, String written, Use use) {
    Placeholders.withoutBraces(written)
        .ifPresent(
            name ->
                LOG.warn(
                    "{}: ${} is read literally; write {} for the environment variable",
                    source(field),
                    name,
                    "${" + name + "}"));
    String text = Placeholders.expand(written, environment, use);
    if (use == Use.TEXT && !text.equals(written) && !SettingText.plain(text).equals(text.strip())) {
      LOG.warn(
          "{}: the quotes around the variable's content become part of the value", source(field));
    }
    return text;
  }

  private static Use use(String field) {
    String option = lastPart(field);
    if (TEXTS.contains(option)) {
      return Use.TEXT;
    }
    return WITH_PORT.contains(option) ? Use.ADDRESS : Use.SETTING;
  }

  private static String lastPart(String field) {
    return field.substring(field.lastIndexOf('.') + 1);
  }

  private String source(String field) {
    return "\"" + OptionRule.shown(field) + "\" in " + file;
  }
}
