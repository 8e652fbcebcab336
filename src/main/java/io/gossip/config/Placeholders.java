package io.gossip.config;

import io.gossip.config.input.OptionRule;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Expands {@code ${NAME}} and {@code ${NAME:-default}} in one value. The content of a variable is
 * never expanded again, and never appears in an error.
 */
final class Placeholders {
  private static final Pattern START = Pattern.compile("\\$\\{([A-Za-z_]\\w*)(}|:-)");
  private static final Pattern PARENTHESES = Pattern.compile("\\$\\(([A-Za-z_]\\w*)\\)");
  private static final Pattern WITHOUT_BRACES = Pattern.compile("(?<![\\w$])\\$([A-Z][A-Z0-9_]+)");
  private static final int MAX_DEPTH = 10;

  /** What a value is, which decides how the content of a variable is inserted. */
  enum Use {
    /** Text in which quotes may be meant. */
    TEXT,
    /** Quotes around the content are removed: {@code docker --env-file} passes them on. */
    SETTING,
    /** A setting in which a port may follow the host. */
    ADDRESS
  }

  private final Use use;
  private final String text;
  private final Map<String, String> environment;
  private int position;

  private Placeholders(String text, Map<String, String> environment, Use use) {
    this.use = use;
    this.text = text;
    this.environment = environment;
  }

  /**
   * Returns the expanded value. An empty variable counts as unset, so that {@code ${DIR}/raft}
   * never becomes {@code /raft}.
   *
   * @throws IllegalArgumentException if a variable is unset or a reference is malformed
   */
  static String expand(String text, Map<String, String> environment, Use use) {
    return text.indexOf('$') < 0 ? text : new Placeholders(text, environment, use).read(0, true);
  }

  /** The first name that is written as {@code $NAME}, which is not expanded. */
  static Optional<String> withoutBraces(String text) {
    return WITHOUT_BRACES.matcher(text).results().findFirst().map(Placeholders::name);
  }

  /**
   * Reads to the end of the value or, inside a default, to its closing brace.
   *
   * @param used false inside a default that does not apply, where variables may be unset
   */
  private String read(int depth, boolean used) {
    StringBuilder result = new StringBuilder();
    while (position < text.length()) {
      if (text.startsWith("$${", position) || text.startsWith("$$(", position)) {
        result.append(text, position + 1, position + 3);
        position += 3;
      } else if (text.startsWith("${", position)) {
        String value = reference(depth, used);
        rejectPortAfterIpv6(value);
        result.append(value);
      } else if (depth > 0 && text.charAt(position) == '}') {
        position++;
        return result.toString();
      } else {
        rejectParentheses();
        result.append(text.charAt(position++));
      }
    }
    if (depth > 0) {
      throw malformed();
    }
    return result.toString();
  }

  private String reference(int depth, boolean used) {
    Matcher start = START.matcher(text).region(position, text.length());
    if (!start.lookingAt()) {
      throw malformed();
    }
    if (depth == MAX_DEPTH) {
      throw new IllegalArgumentException("exceeds the limit of " + MAX_DEPTH + " nested defaults");
    }
    position = start.end();
    String content = environment.getOrDefault(start.group(1), "");
    String value = use == Use.TEXT ? content.strip() : SettingText.plain(content);
    if (start.group(2).equals(":-")) {
      String fallback = read(depth + 1, used && value.isEmpty());
      return value.isEmpty() ? fallback : value;
    }
    if (used && value.isEmpty()) {
      throw new IllegalArgumentException(
          ("the environment variable %1$s is unset or empty; set it, write ${%1$s:-default} for a"
                  + " default, or write $${%1$s} for the literal text")
              .formatted(name(start)));
    }
    return value;
  }

  /** The port would become the last group of another, valid address. */
  private void rejectPortAfterIpv6(String value) {
    if (use != Use.ADDRESS || !text.startsWith(":", position)) {
      return;
    }
    String host = value.substring(Math.max(value.lastIndexOf(','), value.lastIndexOf(' ')) + 1);
    boolean bareIpv6 = host.indexOf(':') != host.lastIndexOf(':') && !host.endsWith("]");
    // In brackets, the variable is only the beginning of an address.
    if (bareIpv6 && text.lastIndexOf('[', position) <= text.lastIndexOf(']', position)) {
      throw new IllegalArgumentException(
          "a variable before :PORT contains an IPv6 address; write \"[${NAME}]:PORT\", or omit the"
              + " port to use the default");
    }
  }

  /** Kubernetes expands this form in a pod's arguments and variables, but not in files. */
  private void rejectParentheses() {
    if (text.startsWith("$(", position)) {
      Matcher found = PARENTHESES.matcher(text).region(position, text.length());
      if (found.lookingAt()) {
        throw new IllegalArgumentException(
            ("$(%1$s) is not expanded; write ${%1$s} for the environment variable, or $$(%1$s) for"
                    + " the literal text")
                .formatted(name(found)));
      }
    }
  }

  private static String name(MatchResult reference) {
    return OptionRule.shown(reference.group(1));
  }

  private static IllegalArgumentException malformed() {
    return new IllegalArgumentException(
        "expected ${NAME} or ${NAME:-default}; write $${ for a literal ${");
  }
}
