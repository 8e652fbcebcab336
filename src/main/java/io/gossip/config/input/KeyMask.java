package io.gossip.config.input;

import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Hides what may be an encryption key in a message, because messages reach logs. */
@NullMarked
final class KeyMask {
  private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]{22,}={0,2}");

  private static final Pattern OPTION_NAME = Pattern.compile("[A-Za-z]+");

  /** Upper, lower or camel case. A random key mixes the cases without forming words. */
  private static final Pattern FILE_NAME = Pattern.compile("[A-Z0-9]*|([a-z0-9]|[A-Z][a-z]{2})*");

  private KeyMask() {}

  static String apply(String message) {
    return BASE64.matcher(message).replaceAll(found -> mask(found.group()));
  }

  private static String mask(String text) {
    // The length comes first, so that the patterns never run on long input.
    boolean key = hasKeyLength(text) && !OPTION_NAME.matcher(text).matches() && !isPath(text);
    return key ? "(a string of " + text.length() + " characters)" : text;
  }

  private static boolean hasKeyLength(String text) {
    try {
      int bytes = Base64.getDecoder().decode(text).length;
      return bytes == 16 || bytes == 24 || bytes == 32;
    } catch (IllegalArgumentException notBase64) {
      return false;
    }
  }

  /**
   * A leading slash does not identify a path: a key can start with one, and the part of a path that
   * follows a hyphen or a dot does not.
   */
  private static boolean isPath(String text) {
    return text.contains("/")
        && Arrays.stream(text.split("/", -1)).allMatch(FILE_NAME.asMatchPredicate());
  }
}
