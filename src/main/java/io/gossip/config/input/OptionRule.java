package io.gossip.config.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.isolation.UserJson;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The checks of the options of verticles; each failure names the field, the rule and the value. A
 * value that may be a key is not shown.
 */
public final class OptionRule {
  private static final int LONGEST_SHOWN = 300;

  private OptionRule() {}

  private static void checkFields(JsonObject given, Map<String, Type> known) {
    for (String key : given.fieldNames()) {
      Object value = given.getValue(key);
      if (!known.containsKey(key)) {
        // Its value is not shown: a misspelt field may hold a key.
        throw new IllegalArgumentException(
            shown(key) + " is not a known option" + hint(key, known));
      }
      String type = value == null ? "" : mismatch(known.get(key), value);
      if (!type.isEmpty()) {
        String element =
            known.get(key) instanceof ParameterizedType ? JsonText.nonString(value) : "";
        throw broken(key, "be " + type, JsonText.described(value) + element);
      }
    }
  }

  /** An exact match in a section is more likely meant than a similar name beside it. */
  private static String hint(String unknown, Map<String, Type> known) {
    Map<String, Set<String>> sections = new TreeMap<>();
    known.forEach(
        (name, type) -> {
          if (type instanceof Class<?> section && section.getName().endsWith("Options")) {
            sections.put(name, names(section));
          }
        });
    List<String> owners =
        sections.keySet().stream().filter(name -> sections.get(name).contains(unknown)).toList();
    if (!owners.isEmpty()) {
      return "; move it into the section " + String.join(" or ", owners);
    }
    String similar = DidYouMean.hint(unknown, known.keySet());
    return similar.isEmpty() && !sections.isEmpty()
        ? "; pass only this library's settings, whose sections are "
            + String.join(", ", sections.keySet())
        : similar;
  }

  /**
   * Prepares JSON for the generated reader of an options class. Templates quote every value, so a
   * string is converted if its option is a number or a boolean. The reader itself would ignore
   * unknown fields, and truncate numbers that are too large.
   *
   * @return a copy with the converted values
   * @throws IllegalArgumentException if a field is unknown or its value has the wrong type
   */
  public static JsonObject typed(JsonObject given, Class<?> options) {
    JsonObject typed = new JsonObject(new LinkedHashMap<>(given.getMap()));
    Map<String, Type> known = given.isEmpty() ? Map.of() : types(options);
    for (String key : given.fieldNames()) {
      if (given.getValue(key) instanceof String text && known.get(key) instanceof Class<?> type) {
        typed.put(key, ConfigReader.typed(text, type));
      }
    }
    checkFields(typed, known);
    return typed;
  }

  /** The options that a class has, by its setters. */
  public static Set<String> names(Class<?> options) {
    return types(options).keySet();
  }

  /** A text that is not blank. */
  public static String text(String field, String value) {
    if (value == null || value.isBlank()) {
      throw broken(field, "not be empty", value);
    }
    return value;
  }

  /** One of several texts, in whatever letter case; the one that is allowed is given back. */
  public static String oneOf(String field, String value, List<String> allowed) {
    for (String each : allowed) {
      if (value != null && each.equalsIgnoreCase(value.strip())) {
        return each;
      }
    }
    throw broken(field, "be one of " + String.join(", ", allowed), value);
  }

  /** A text whose UTF-8 form takes 1 to {@code max} bytes, or {@code null}. */
  public static String bytes(String field, String value, int max) {
    if (value != null && (value.isEmpty() || value.getBytes(UTF_8).length > max)) {
      throw broken(field, "be 1 to " + max + " bytes long", '"' + value + '"');
    }
    return value;
  }

  /** A number within two bounds, both allowed; {@code null} stands for "not set" and passes. */
  public static <N extends Number> N range(String field, N value, long min, long max) {
    if (value != null && (value.longValue() < min || value.longValue() > max)) {
      String rule =
          max == Long.MAX_VALUE ? "be at least " + min : "be between " + min + " and " + max;
      throw broken(field, rule, value);
    }
    return value;
  }

  /** The failure of a value that breaks a rule. */
  public static IllegalArgumentException broken(String field, String rule, Object value) {
    return new IllegalArgumentException(
        field + " must " + shown(rule) + ", was " + brief(shown(value)));
  }

  /** The beginning tells which value it was. */
  private static String brief(String value) {
    return value.length() <= LONGEST_SHOWN
        ? value
        : value.substring(0, LONGEST_SHOWN) + "… (" + value.length() + " characters)";
  }

  /** A value for a message; what may be a key in it is left out, as messages go to logs. */
  public static String shown(Object value) {
    return KeyMask.apply(UserJson.shown(value));
  }

  private static Map<String, Type> types(Class<?> options) {
    Map<String, Type> types = new TreeMap<>();
    for (Method method : options.getMethods()) {
      String name = method.getName();
      if (name.startsWith("set") && name.length() > 3 && method.getParameterCount() == 1) {
        String option = Character.toLowerCase(name.charAt(3)) + name.substring(4);
        types.put(option, method.getGenericParameterTypes()[0]);
      }
    }
    return types;
  }

  /** What a value of this type is, if this one is none; empty if it fits. */
  private static String mismatch(Type type, Object value) {
    if (type == String.class) {
      return value instanceof String ? "" : "a string";
    }
    if (type == boolean.class || type == Boolean.class) {
      return value instanceof Boolean ? "" : "true or false";
    }
    if (type == int.class || type == Integer.class) {
      return whole(value, Integer.MAX_VALUE) ? "" : "a whole number up to " + Integer.MAX_VALUE;
    }
    if (type == long.class || type == Long.class) {
      return whole(value, Long.MAX_VALUE) ? "" : "a whole number";
    }
    if (type.getTypeName().equals("java.util.List<java.lang.String>")) {
      return value instanceof JsonArray list && texts(list.stream()) ? "" : "an array of strings";
    }
    if (type.getTypeName().equals("java.util.Map<java.lang.String, java.lang.String>")) {
      return value instanceof JsonObject map && texts(map.stream().map(Map.Entry::getValue))
          ? ""
          : "an object with string values";
    }
    return "";
  }

  private static boolean texts(Stream<Object> values) {
    return values.allMatch(String.class::isInstance);
  }

  private static boolean whole(Object value, long max) {
    return value instanceof Number number
        && number.doubleValue() == Math.rint(number.doubleValue())
        && Math.abs(number.doubleValue()) <= max;
  }
}
