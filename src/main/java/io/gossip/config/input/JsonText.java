package io.gossip.config.input;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.gossip.isolation.ExactNumbers;
import io.gossip.isolation.JsonFormat;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses JSON that users have written. Vert.x's parser keeps the last of two duplicate fields, and
 * its errors quote the input, which may contain a key. This parser rejects duplicate fields, and
 * its errors give the line and column.
 */
public final class JsonText {
  private static final Pattern SOURCE =
      Pattern.compile("\\s*\\(?(start marker )?at \\[Source.*", Pattern.DOTALL);
  private static final Pattern TWICE = Pattern.compile("Duplicate field '(.*)'", Pattern.DOTALL);
  private static final Pattern TOKEN =
      Pattern.compile("Unrecognized token '.*?': ", Pattern.DOTALL);

  private static final int LONGEST_SHOWN = 100;

  /** Bounds the heap that a file can take: an empty object needs 30 times its size as text. */
  static final int MAX_VALUES = 100_000;

  private JsonText() {}

  /**
   * Reads an object.
   *
   * @throws IllegalArgumentException with the line, the column and the cause
   */
  public static JsonObject object(String text) {
    return read(text, JsonFormat.parser(text), JsonObject.class, "object");
  }

  /** Like {@link #object}, but numbers keep their digits; see {@link ExactNumbers}. */
  public static JsonObject exactObject(String text) {
    return read(text, new ExactNumbers(JsonFormat.parser(text)), JsonObject.class, "object");
  }

  /** Reads an object of at most {@link #MAX_VALUES} values. */
  static JsonObject limitedObject(String text) {
    checkSize(text);
    return object(text);
  }

  /**
   * Reads an array of at most 100,000 values.
   *
   * @throws IllegalArgumentException with the line, the column and the cause
   */
  public static JsonArray array(String text) {
    checkSize(text);
    return read(text, JsonFormat.parser(text), JsonArray.class, "array");
  }

  /** Parses JSON, falling back to a string, for example for the commit 12e4567. */
  public static @Nullable Object valueOrText(String typed) {
    return valueOrText(typed, JsonFormat.parser(typed));
  }

  /** Like {@link #valueOrText(String)}, but numbers keep their digits. */
  public static @Nullable Object exactValueOrText(String typed) {
    return valueOrText(typed, new ExactNumbers(JsonFormat.parser(typed)));
  }

  private static @Nullable Object valueOrText(String typed, JsonParser parser) {
    try {
      Object value = JsonFormat.value(parser);
      return overflows(value) ? typed : value;
    } catch (DecodeException e) {
      return typed;
    }
  }

  /** Describes a value for an error message: a short one literally, others by their type. */
  public static String described(@Nullable Object value) {
    if (value instanceof String text) {
      return text.length() > LONGEST_SHOWN ? "a long string" : "the string \"" + text + "\"";
    }
    return value instanceof JsonArray
        ? "an array"
        : value instanceof JsonObject ? "an object" : String.valueOf(value);
  }

  /**
   * Names the first element of an array or object that is not a string, as a suffix for {@link
   * #described}. Returns an empty string if there is none.
   */
  public static String nonString(Object value) {
    Map<String, Object> elements = new LinkedHashMap<>();
    if (value instanceof JsonObject object) {
      object.forEach(field -> elements.put("\"" + field.getKey() + "\"", field.getValue()));
    } else if (value instanceof JsonArray array) {
      array.forEach(item -> elements.put("item " + (elements.size() + 1), item));
    }
    for (Map.Entry<String, Object> element : elements.entrySet()) {
      Object found = element.getValue();
      if (!(found instanceof String)) {
        String kind =
            found instanceof Number
                ? "a number; quote it"
                : found instanceof Boolean ? "a boolean; quote it" : described(found);
        return " in which " + element.getKey() + " is " + kind;
      }
    }
    return "";
  }

  /** Counts the values without building them. */
  private static void checkSize(String text) {
    try (JsonParser parser = JsonFormat.parser(text)) {
      int values = 0;
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        if (!token.isStructEnd() && ++values > MAX_VALUES) {
          throw new IllegalArgumentException("exceeds the limit of " + MAX_VALUES + " values");
        }
      }
    } catch (IOException e) {
      // Reading stops at the same syntax error, and reports it with its position.
    }
  }

  /**
   * Whether the value contains a number such as 1e999, which would be written as the text
   * "Infinity".
   */
  private static boolean overflows(@Nullable Object value) {
    Iterable<?> parts =
        value instanceof JsonObject object
            ? object.stream().map(Map.Entry::getValue).toList()
            : value instanceof JsonArray array ? array : List.of();
    for (Object part : parts) {
      if (overflows(part)) {
        return true;
      }
    }
    return value instanceof Double number && number.isInfinite();
  }

  private static <T> T read(String text, JsonParser parser, Class<T> type, String kind) {
    Object value = read(text, parser);
    if (overflows(value)) {
      throw new IllegalArgumentException(
          "a number with a fraction or an exponent must be between -1.79e308 and 1.79e308");
    }
    if (type.isInstance(value)) {
      return type.cast(value);
    }
    throw new IllegalArgumentException(
        "must be a JSON " + kind + ", was " + OptionRule.shown(described(value)));
  }

  private static @Nullable Object read(String text, JsonParser parser) {
    if (text.isBlank()) {
      throw new IllegalArgumentException("is empty");
    }
    parser.enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);
    try {
      return JsonFormat.value(parser);
    } catch (DecodeException e) {
      throw new IllegalArgumentException(problem(e));
    }
  }

  private static String problem(DecodeException failure) {
    if (!(failure.getCause() instanceof JsonProcessingException cause)) {
      return "unexpected content after the JSON value";
    }
    String message = SOURCE.matcher(cause.getOriginalMessage()).replaceFirst("");
    Matcher twice = TWICE.matcher(message);
    if (twice.matches()) {
      message = "duplicate field \"" + twice.group(1) + "\"";
    }
    // Removes Jackson's advice to enable a feature, which users cannot do.
    message = message.replaceFirst(": enable `.*", " is not a valid JSON value");
    message = message.replaceFirst(", from `StreamReadConstraints[^`]*`", "");
    message = TOKEN.matcher(message).replaceFirst("unquoted string; ");
    JsonLocation place = cause.getLocation();
    return place == null
        ? message
        : "line " + place.getLineNr() + ", column " + place.getColumnNr() + ": " + message;
  }
}
