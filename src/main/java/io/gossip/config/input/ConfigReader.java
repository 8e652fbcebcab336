package io.gossip.config.input;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.net.URL;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Internal: reads the configuration files of the agent and the cluster manager. A name that ends in
 * {@code .json} is JSON, and any other is YAML.
 *
 * <p>Duplicate fields are rejected, and the fields {@code "//"} and {@code "$schema"} are ignored.
 * Every failure is an {@link IllegalArgumentException} that names the file and, for a syntax error,
 * the line and column. Messages never quote the source, which may contain a key. All methods block.
 */
public final class ConfigReader {
  private static final String COMMENT = "//";
  private static final String SCHEMA = "$schema";

  private static final Set<Class<?>> NUMBERS =
      Set.of(int.class, Integer.class, long.class, Long.class, double.class, Double.class);
  private static final Map<String, Boolean> BOOLEANS =
      Map.of("true", true, "yes", true, "on", true, "false", false, "no", false, "off", false);

  private final Map<String, Class<?>> types;

  /**
   * Creates a reader.
   *
   * @param types the types of the top-level fields. An unquoted YAML value is a string unless its
   *     field is a number or a boolean, either here or in a nested options class.
   */
  public ConfigReader(Map<String, Class<?>> types) {
    this.types = Map.copyOf(types);
  }

  /** Creates a reader for the fields of an options class. */
  public static ConfigReader of(Class<?> options) {
    return new ConfigReader(fieldTypes(options));
  }

  /** Reads a file. */
  public JsonObject read(Path file) {
    return parse(file.toString(), TextFile.read(file));
  }

  /** Reads a class path resource. */
  public JsonObject read(URL resource) {
    String text;
    try (InputStream in = resource.openStream()) {
      byte[] bytes = in.readNBytes(TextFile.MAX_BYTES + 1);
      if (bytes.length > TextFile.MAX_BYTES) {
        throw new IllegalArgumentException("is larger than " + TextFile.MAX_BYTES + " bytes");
      }
      text = TextFile.decode(bytes);
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot read " + resource + ": " + e.getMessage(), e);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(resource + " " + e.getMessage(), e);
    }
    return parse(resource.toString(), text);
  }

  /** Reads a file that is always JSON, such as a scenario. */
  public static JsonObject readJson(Path file) {
    String text = TextFile.read(file);
    try {
      return withoutComments(JsonText.limitedObject(text));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(file + " " + e.getMessage(), e);
    }
  }

  /** The types of the fields of an options class, according to its setters. */
  public static Map<String, Class<?>> fieldTypes(Class<?> options) {
    Map<String, Class<?>> types = new HashMap<>();
    for (Method method : options.getMethods()) {
      String name = method.getName();
      if (name.matches("set[A-Z].*") && method.getParameterCount() == 1) {
        String field = Character.toLowerCase(name.charAt(3)) + name.substring(4);
        types.put(field, method.getParameterTypes()[0]);
      }
    }
    return types;
  }

  /**
   * Converts the text of a number or boolean field. Other text is returned unchanged, including a
   * value that does not match its type, which the caller then rejects.
   */
  public static Object typed(String text, Class<?> type) {
    Object typed = null;
    if (type == boolean.class || type == Boolean.class) {
      typed = BOOLEANS.get(text.strip().toLowerCase(Locale.ROOT));
    } else if (NUMBERS.contains(type)) {
      // JSON's grammar excludes 0123, which YAML versions read as different numbers.
      typed = JsonText.valueOrText(text) instanceof Number number ? number : null;
    }
    return typed == null ? text : typed;
  }

  /** YAML also reads plain JSON, so both can come from a name such as /dev/stdin. */
  private JsonObject parse(String name, String text) {
    boolean json = name.toLowerCase(Locale.ROOT).endsWith(".json");
    try {
      return withoutComments(json ? JsonText.limitedObject(text) : YamlText.object(text, types));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(name + " " + e.getMessage(), e);
    }
  }

  /** Removes the fields that a file may use for comments, and returns the same object. */
  public static JsonObject withoutComments(JsonObject document) {
    document.remove(SCHEMA);
    removeComments(document);
    return document;
  }

  private static void removeComments(Object value) {
    if (value instanceof JsonObject object) {
      object.remove(COMMENT);
      object.forEach(field -> removeComments(field.getValue()));
    } else if (value instanceof JsonArray array) {
      array.forEach(ConfigReader::removeComments);
    }
  }
}
