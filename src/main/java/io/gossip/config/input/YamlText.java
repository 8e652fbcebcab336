package io.gossip.config.input;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.ConstructNode;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.resolver.ScalarResolver;
import org.snakeyaml.engine.v2.schema.FailsafeSchema;

/**
 * Loads a YAML configuration as JSON. The type of the option, not the spelling of the value,
 * decides whether a scalar is a string, so a tag value such as {@code 1.10} is kept as written.
 *
 * <p>The loader's exceptions quote the source, so they are neither thrown nor attached as causes.
 */
final class YamlText {
  private static final int MAX_DEPTH = 20;
  private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");

  /** Options that identify a member, a cluster or data, so that no character may be dropped. */
  private static final Set<String> VERBATIM =
      Set.of("name", "label", "address", "db", "file", "dataDirectory", "keyring", "signingKey");

  /** A name that ran into its value, as in <code>{encrypt:KEY}</code>. */
  private static final Pattern NAME_AND_VALUE = Pattern.compile("[:=\\s]");

  /** The problems in which the loader quotes a value, which may be a password. */
  private static final Pattern WITH_VALUE =
      Pattern.compile("(undefined alias|tag handle) .*", Pattern.DOTALL);

  /** A name or value as it was written. The loader compares names to find duplicate fields. */
  private record Scalar(ScalarNode node) {
    boolean isNull() {
      return node.getTag().equals(Tag.NULL);
    }

    /** Whether it is a block scalar, to which YAML adds a final line break. */
    boolean endsWithLineBreak() {
      ScalarStyle style = node.getScalarStyle();
      return (style == ScalarStyle.LITERAL || style == ScalarStyle.FOLDED)
          && node.getValue().endsWith("\n");
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Scalar scalar && toString().equals(scalar.toString());
    }

    @Override
    public int hashCode() {
      return toString().hashCode();
    }

    @Override
    public String toString() {
      return node.getValue();
    }
  }

  private int values;
  private long characters;

  private YamlText() {}

  /**
   * Reads one document.
   *
   * @param types the types of the top-level fields
   * @throws IllegalArgumentException with the cause, and the position of a syntax error
   */
  static JsonObject object(String text, Map<String, Class<?>> types) {
    Object root = load(text);
    if (root instanceof Map<?, ?> fields) {
      return new YamlText().mapping(fields, types, 1);
    }
    throw new IllegalArgumentException(
        root == null || (root instanceof Scalar scalar && scalar.isNull())
            ? "is empty; write {} to use the defaults"
            : "must be a YAML mapping of the form \"name: value\"");
  }

  private static @Nullable Object load(String text) {
    ConstructNode scalar = node -> node instanceof ScalarNode given ? new Scalar(given) : null;
    LoadSettings settings =
        LoadSettings.builder()
            .setSchema(
                new FailsafeSchema() {
                  @Override
                  public ScalarResolver getScalarResolver() {
                    return (value, plain) -> plain && NULLS.contains(value) ? Tag.NULL : Tag.STR;
                  }
                })
            .setTagConstructors(Map.of(Tag.NULL, scalar, Tag.STR, scalar))
            .setCodePointLimit(TextFile.MAX_BYTES)
            // With a smaller buffer, scanning a long value takes quadratic time.
            .setBufferSize(text.length() + 1)
            .build();
    try {
      checkEvents(new Parse(settings).parseString(text));
      return new Load(settings).loadFromString(text);
    } catch (MarkedYamlEngineException e) {
      String context =
          e.getContextMark()
              .map(start -> " (" + e.getContext() + ", line " + (start.getLine() + 1) + ")")
              .orElse("");
      String problem = WITH_VALUE.matcher(e.getProblem()).replaceFirst("$1; quote the value");
      // This character is invisible, and the loader reports a later line.
      String space =
          text.contains(":\u00a0") ? "; replace the non-breaking space after a colon" : "";
      throw error(
          e.getProblemMark(), "invalid YAML: " + OptionRule.shown(problem) + context + space);
    } catch (ReaderException e) {
      throw new IllegalArgumentException(
          "contains the character U+%04X, which YAML does not allow".formatted(e.getCodePoint()));
    } catch (YamlEngineException e) {
      throw new IllegalArgumentException(
          "is not valid YAML: " + OptionRule.shown(String.valueOf(e.getMessage())));
    }
  }

  /**
   * Runs before the loader, which is recursive, limits neither depth nor size, and drops a value
   * that it takes for a tag or an anchor.
   */
  private static void checkEvents(Iterable<Event> events) {
    int depth = 0;
    int nodes = 0;
    for (Event event : events) {
      Optional<String> tag = Optional.empty();
      if (event instanceof CollectionStartEvent collection) {
        checkLimit(++depth, MAX_DEPTH, "levels of nesting");
        tag = collection.getTag();
      } else if (event instanceof CollectionEndEvent) {
        depth--;
      } else if (event instanceof ScalarEvent scalar) {
        tag = scalar.getTag().filter(name -> !name.equals(Tag.STR.getValue()));
        if (scalar.isPlain() && scalar.getValue().isEmpty() && scalar.getAnchor().isPresent()) {
          throw error(
              event.getStartMark(), "anchor has no value; quote a value that starts with &");
        }
      }
      if (tag.isPresent()) {
        throw error(
            event.getStartMark(),
            "YAML tags other than !!str are not supported; quote a value that starts with !");
      }
      if (event instanceof NodeEvent) {
        checkLimit(++nodes, JsonText.MAX_VALUES, "values");
      }
    }
  }

  /** Converts a mapping of options or, if there are no types, of strings. */
  private JsonObject mapping(Map<?, ?> fields, Map<String, Class<?>> types, int depth) {
    JsonObject object = new JsonObject();
    boolean options = !types.isEmpty();
    fields.forEach(
        (key, value) -> {
          ScalarNode at = ((Scalar) key).node();
          String name = counted(at.getValue());
          boolean unset = value instanceof Scalar scalar && scalar.isNull();
          if ((options || (unset && at.isPlain())) && NAME_AND_VALUE.matcher(name).find()) {
            throw error(
                at.getStartMark(), "expected \"name: value\", with a space after the colon");
          }
          if (options
              && VERBATIM.contains(name)
              && value instanceof Scalar text
              && text.endsWithLineBreak()) {
            throw error(
                text.node().getStartMark(),
                name + " must not end with a line break; write it on one line, or use |- or >-");
          }
          Class<?> type = types.getOrDefault(name, String.class);
          object.put(name, options && unset ? null : value(value, type, depth));
        });
    return object;
  }

  private Object value(Object value, Class<?> type, int depth) {
    if (value instanceof Scalar scalar) {
      String text = counted(scalar.toString());
      boolean oneLine = scalar.endsWithLineBreak() && text.lines().count() == 1;
      return ConfigReader.typed(oneLine ? text.substring(0, text.length() - 1) : text, type);
    }
    // Aliases can make the tree deeper and larger than its source, or circular.
    checkLimit(depth + 1, MAX_DEPTH, "levels of nesting");
    checkLimit(++values, JsonText.MAX_VALUES, "values");
    if (value instanceof Map<?, ?> fields) {
      return mapping(fields, ConfigReader.fieldTypes(type), depth + 1);
    }
    JsonArray array = new JsonArray();
    ((List<?>) value).forEach(item -> array.add(value(item, String.class, depth + 1)));
    return array;
  }

  private String counted(String text) {
    characters += text.length();
    checkLimit(++values, JsonText.MAX_VALUES, "values");
    checkLimit(characters, TextFile.MAX_BYTES, "characters");
    return text;
  }

  private static void checkLimit(long count, int limit, String what) {
    if (count > limit) {
      throw new IllegalArgumentException("exceeds the limit of " + limit + " " + what);
    }
  }

  private static IllegalArgumentException error(Optional<Mark> at, String problem) {
    String position =
        at.map(mark -> "line " + (mark.getLine() + 1) + ", column " + (mark.getColumn() + 1) + ": ")
            .orElse("");
    return new IllegalArgumentException(position + problem);
  }
}
