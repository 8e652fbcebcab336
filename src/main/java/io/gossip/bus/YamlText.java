package io.gossip.bus;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/**
 * Converts a YAML configuration to JSON. The type of the option, not the spelling of the value,
 * decides whether a scalar is a string, so a tag value such as {@code 1.10} is kept as written.
 *
 * <p>The parser only builds a node tree and never instantiates a class named in the document. Its
 * exceptions quote the source, so they are neither thrown nor attached as causes.
 */
final class YamlText {
  private static final int MAX_DEPTH = 20;
  private static final int MAX_ALIASES = 50;
  private static final int MAX_VALUES = JsonText.MAX_VALUES;

  /** A name that ran into its value, as in <code>{encrypt:KEY}</code>. */
  private static final Pattern NAME_AND_VALUE = Pattern.compile("[:=\\s]");

  /** An IPv6 address in brackets, which YAML reads as a list. */
  private static final Pattern BRACKETS =
      Pattern.compile("\\[\\p{XDigit}*+:\\p{XDigit}*+:[\\p{XDigit}:.]*+(%[\\w.-]++)?]");

  /** An unquoted IPv6 address in brackets, or one whose last colon makes it a field name. */
  private static final Pattern ADDRESS =
      Pattern.compile("(?<=[\\s,\\[])(" + BRACKETS + "|[\\p{XDigit}:]{0,37}::(?=\\s|$))");

  /** An unquoted reference to a variable, whose braces are syntax inside [] and {}. */
  private static final Pattern REFERENCE = Pattern.compile("(?<![\"'])\\$\\{");

  private static final String QUOTE_ADDRESS = "quote the address, as in \"[fd00::1]:7946\"";

  /** Options that identify a member, a cluster or data, so that no character may be dropped. */
  private static final Set<String> VERBATIM =
      Set.of("name", "label", "address", "db", "file", "dataDirectory", "keyring", "signingKey");

  private int values;
  private long characters;

  private YamlText() {}

  /**
   * Reads one document.
   *
   * @param types the types of the top-level fields
   * @throws IllegalArgumentException with the line, the column and the cause
   */
  static JsonObject object(String text, Map<String, Class<?>> types) {
    LoadSettings settings =
        LoadSettings.builder()
            .setSchema(new CoreSchema())
            .setAllowNonScalarKeys(true) // rejected below, with a position
            .setCodePointLimit(TextFile.MAX_BYTES)
            .setMaxAliasesForCollections(MAX_ALIASES)
            // With a smaller buffer, scanning a long value takes quadratic time.
            .setBufferSize(text.length() + 1)
            .build();
    Node root;
    try {
      checkEvents(new Parse(settings).parseString(text));
      root = new Compose(settings).composeString(text).orElse(null);
    } catch (MarkedYamlEngineException e) {
      int space = text.indexOf(":\u00a0"); // looks correct, and the parser reports a later line
      throw space < 0
          ? syntaxError(text, e)
          : errorAt(text, space + 1, "replace the non-breaking space with a normal space");
    } catch (ReaderException e) {
      String character = String.format(Locale.ROOT, "U+%04X", e.getCodePoint());
      throw errorAt(
          text, text.indexOf(e.getCodePoint()), "YAML does not allow the character " + character);
    } catch (YamlEngineException e) {
      String problem = OptionRule.shown(String.valueOf(e.getMessage()));
      throw new IllegalArgumentException("is not valid YAML: " + problem);
    }
    if (root == null || root.getTag().equals(Tag.NULL)) {
      throw new IllegalArgumentException("is empty; write {} to use the defaults");
    }
    if (!(root instanceof MappingNode mapping)) {
      throw error(root.getStartMark(), "expected a YAML mapping of the form \"name: value\"");
    }
    return new YamlText().mapping(mapping, types, 1);
  }

  /** Enforces the limits before the tree is built, because building it is recursive. */
  private static void checkEvents(Iterable<Event> events) {
    Set<Anchor> anchors = new HashSet<>();
    int documents = 0;
    int depth = 0;
    int aliases = 0;
    int nodes = 0;
    for (Event event : events) {
      Optional<Mark> at = event.getStartMark();
      if (event instanceof DocumentStartEvent && ++documents > 1) {
        throw error(at, "found a second YAML document; the file must contain only one");
      }
      if (event instanceof AliasEvent alias) {
        checkLimit(at, ++aliases, MAX_ALIASES, "aliases");
        if (!anchors.contains(alias.getAlias())) {
          throw error(at, "undefined alias; quote a value that starts with *");
        }
      } else if (event instanceof NodeEvent node) {
        checkLimit(at, ++nodes, MAX_VALUES, "values");
        checkSupported(node);
        node.getAnchor().ifPresent(anchors::add);
      }
      if (event instanceof CollectionStartEvent) {
        checkLimit(at, ++depth, MAX_DEPTH, "levels of nesting");
      } else if (event instanceof CollectionEndEvent) {
        depth--;
      }
    }
  }

  private static void checkSupported(NodeEvent node) {
    Optional<String> tag = Optional.empty();
    if (node instanceof CollectionStartEvent collection) {
      tag = collection.getTag();
    } else if (node instanceof ScalarEvent scalar) {
      tag = scalar.getTag().filter(name -> !name.equals(Tag.STR.getValue()));
      if (scalar.isPlain() && scalar.getValue().equals("<<")) {
        throw error(node.getStartMark(), "merge keys (<<) are not supported; list each field");
      }
      if (scalar.isPlain() && scalar.getValue().isEmpty() && scalar.getAnchor().isPresent()) {
        throw error(node.getStartMark(), "anchor has no value; quote a value that starts with &");
      }
    }
    if (tag.isPresent()) {
      throw error(
          node.getStartMark(),
          "YAML tags other than !!str are not supported; quote a value that starts with !");
    }
  }

  /** Converts a mapping of options or, if there are no types, of strings. */
  private JsonObject mapping(MappingNode node, Map<String, Class<?>> types, int depth) {
    JsonObject object = new JsonObject();
    boolean options = !types.isEmpty();
    for (NodeTuple field : node.getValue()) {
      Optional<Mark> at = field.getKeyNode().getStartMark();
      if (!(field.getKeyNode() instanceof ScalarNode key)) {
        throw error(
            at,
            isAddress(field.getKeyNode())
                ? QUOTE_ADDRESS
                : "a field name must be a string; quote a value that starts with {");
      }
      String name = count(key).getValue();
      Node value = field.getValueNode();
      boolean nameOnly = node.getFlowStyle() == FlowStyle.FLOW && key.isPlain() && isAbsent(value);
      if (((options || nameOnly) && NAME_AND_VALUE.matcher(name).find())
          || (options && !OptionRule.shown(name).equals(name))) {
        throw error(at, "expected \"name: value\", with a space after the colon");
      }
      if (object.containsKey(name)) {
        throw error(at, "duplicate field \"" + OptionRule.shown(name) + "\"");
      }
      if (types.get(name) == String.class && isAddress(value)) {
        throw error(value.getStartMark(), QUOTE_ADDRESS);
      }
      if (options && VERBATIM.contains(name) && endsWithLineBreak(value)) {
        throw error(
            value.getStartMark(),
            name + " must not end with a line break; write it on one line, or use |- or >-");
      }
      boolean unset = options && value.getTag().equals(Tag.NULL);
      object.put(name, unset ? null : value(value, types.getOrDefault(name, String.class), depth));
    }
    return object;
  }

  private Object value(Node node, Class<?> type, int depth) {
    if (node instanceof ScalarNode scalar) {
      return scalar(count(scalar), type);
    }
    // Aliases can make the tree deeper and larger than its source, or circular.
    checkLimit(node.getStartMark(), depth + 1, MAX_DEPTH, "levels of nesting");
    checkLimit(node.getStartMark(), ++values, MAX_VALUES, "values");
    if (node instanceof MappingNode mapping) {
      return mapping(mapping, ConfigReader.fieldTypes(type), depth + 1);
    }
    JsonArray array = new JsonArray();
    for (Node item : ((SequenceNode) node).getValue()) {
      if (isAddress(item)) {
        throw error(item.getStartMark(), QUOTE_ADDRESS);
      }
      array.add(value(item, String.class, depth + 1));
    }
    return array;
  }

  private static Object scalar(ScalarNode node, Class<?> type) {
    String text = node.getValue();
    if (endsWithLineBreak(node) && text.lines().count() == 1) {
      return text.substring(0, text.length() - 1);
    }
    return node.isPlain() ? ConfigReader.typed(text, type) : text;
  }

  /** Whether it is a block scalar, to which YAML adds a final line break. */
  private static boolean endsWithLineBreak(Node node) {
    return node instanceof ScalarNode scalar
        && (scalar.getScalarStyle() == ScalarStyle.LITERAL
            || scalar.getScalarStyle() == ScalarStyle.FOLDED)
        && scalar.getValue().endsWith("\n");
  }

  private static boolean isAddress(Node node) {
    return node instanceof SequenceNode list
        && list.getValue().size() == 1
        && list.getValue().get(0) instanceof ScalarNode item
        && BRACKETS.matcher("[" + item.getValue() + "]").matches();
  }

  private static boolean isAbsent(Node node) {
    return node instanceof ScalarNode scalar && scalar.isPlain() && scalar.getValue().isEmpty();
  }

  private ScalarNode count(ScalarNode node) {
    characters += node.getValue().length();
    checkLimit(node.getStartMark(), ++values, MAX_VALUES, "values");
    checkLimit(node.getStartMark(), characters, TextFile.MAX_BYTES, "characters");
    return node;
  }

  private static void checkLimit(Optional<Mark> at, long count, int limit, String what) {
    if (count > limit) {
      throw error(at, "the document exceeds the limit of " + limit + " " + what);
    }
  }

  private static IllegalArgumentException syntaxError(
      String text, MarkedYamlEngineException failure) {
    Optional<Mark> at = failure.getProblemMark();
    String line = at.flatMap(mark -> text.lines().skip(mark.getLine()).findFirst()).orElse("");
    if (ADDRESS.matcher(line).find()) {
      return error(at, QUOTE_ADDRESS);
    }
    if (String.valueOf(failure.getContext()).contains("flow") && REFERENCE.matcher(line).find()) {
      return error(at, "inside [] or {}, quote a value that contains ${NAME}");
    }
    String problem = "invalid YAML: " + OptionRule.shown(failure.getProblem());
    String context = failure.getContext();
    Optional<Mark> start = failure.getContextMark();
    if (context != null && !context.isEmpty() && start.isPresent()) {
      problem += " (" + context + " that starts on line " + (start.get().getLine() + 1) + ")";
    }
    return error(at, problem);
  }

  private static IllegalArgumentException errorAt(String text, int index, String problem) {
    String before = text.substring(0, Math.max(0, index));
    long line = 1 + before.chars().filter(c -> c == '\n').count();
    int column = before.length() - before.lastIndexOf('\n');
    return new IllegalArgumentException("line " + line + ", column " + column + ": " + problem);
  }

  private static IllegalArgumentException error(Optional<Mark> at, String problem) {
    String position =
        at.map(mark -> "line " + (mark.getLine() + 1) + ", column " + (mark.getColumn() + 1) + ": ")
            .orElse("");
    return new IllegalArgumentException(position + problem);
  }
}
