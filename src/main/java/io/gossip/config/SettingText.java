package io.gossip.config;

import io.gossip.config.input.JsonText;
import io.gossip.member.HostAndPort;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Parses settings from shells, Compose files and secrets, which may arrive with leftover quotes,
 * surrounding spaces or a final line break.
 */
public final class SettingText {
  /** Matches several tags of the form {@code K=V,K=V}, whose values contain no comma. */
  private static final String ALL_TAGS = "[^,=\\s\"']+=[^,]*(,\\s*[^,=\\s\"']+=[^,]*)+";

  private SettingText() {}

  /** Removes surrounding whitespace and one pair of quotes. The result may be empty. */
  public static String plain(String text) {
    String stripped = text.strip();
    int last = stripped.length() - 1;
    if (last < 1
        || "\"'".indexOf(stripped.charAt(0)) < 0
        || stripped.charAt(0) != stripped.charAt(last)) {
      return stripped;
    }
    String inner = stripped.substring(1, last);
    boolean json = inner.startsWith("{") || inner.startsWith("[");
    boolean several = !json && inner.indexOf(stripped.charAt(0)) >= 0;
    return several ? stripped : inner.strip();
  }

  /** Parses addresses separated by commas or spaces, or a JSON array of them. */
  public static JsonArray list(String text) {
    return text.startsWith("[")
        ? JsonText.array(text)
        : new JsonArray(HostAndPort.split(text).stream().map(SettingText::plain).toList());
  }

  /**
   * Parses {@code K=V,K=V}, or a JSON object of strings.
   *
   * @throws IllegalArgumentException with the rule, but without any value, which may be a password
   */
  public static JsonObject tags(String text) {
    if (text.startsWith("{")) {
      return JsonText.object(text);
    }
    Map<String, Object> tags = new TreeMap<>();
    int entry = 0;
    for (String part : text.split(",", -1)) {
      entry++;
      if (part.isBlank()) {
        continue;
      }
      String tag = plain(part);
      int equals = tag.indexOf('=');
      String key = equals < 0 ? "" : tag.substring(0, equals).strip();
      if (key.isEmpty() || key.matches(".*[\"'].*")) {
        throw new IllegalArgumentException(
            "must be KEY=VALUE,KEY=VALUE, but entry "
                + entry
                + " is not; write a JSON object if a value contains a comma");
      }
      if (tags.put(key, plain(tag.substring(equals + 1))) != null) {
        throw new IllegalArgumentException("contains the duplicate key " + key);
      }
    }
    return new JsonObject(tags);
  }

  /**
   * Parses tag flags. Each may hold several tags, as the variable does. A value that contains a
   * comma but is not such a list is kept unchanged.
   */
  public static Map<String, String> tags(Map<String, String> flags) {
    Map<String, String> tags = new TreeMap<>();
    flags.forEach(
        (key, value) -> {
          String both = key + "=" + value;
          if (both.matches(ALL_TAGS)) {
            tags(both).forEach(tag -> tags.put(tag.getKey(), (String) tag.getValue()));
          } else {
            tags.put(key, value);
          }
        });
    return tags;
  }

  /** Parses a path and expands {@code ~/}, which the shell does not do inside quotes or files. */
  public static Path file(String text) {
    return text.startsWith("~/")
        ? Path.of(System.getProperty("user.home"), text.substring(2))
        : Path.of(text);
  }

  /**
   * As {@link HostAndPort#parse}, but a port alone is reported as such, not read as a host.
   *
   * @throws IllegalArgumentException with the rule that the text breaks
   */
  public static HostAndPort listenAddress(String text, int defaultPort) {
    if (text.matches(":?\\d{1,5}")) {
      String port = text.replace(":", "");
      throw new IllegalArgumentException(
          "must be HOST:PORT, such as 0.0.0.0:" + port + ", was \"" + text + "\"");
    }
    return HostAndPort.parse(text, defaultPort);
  }

  /** Whether the text disables a feature. */
  public static boolean off(String text) {
    return List.of("none", "off", "false", "no").contains(text.toLowerCase(Locale.ROOT));
  }
}
