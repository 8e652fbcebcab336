package io.gossip.shareddata.encoding;

import java.util.HexFormat;

/** Quotes the beginning of a name or key for an error message. */
final class Excerpt {
  private static final int MAX_CHARS = 100;

  private Excerpt() {}

  static String of(Object value) {
    String text =
        value instanceof byte[] bytes
            ? HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, MAX_CHARS))
            : String.valueOf(value);
    if (text.length() > MAX_CHARS) {
      int end = MAX_CHARS - (Character.isLowSurrogate(text.charAt(MAX_CHARS)) ? 1 : 0);
      text = text.substring(0, end) + "…";
    }
    return '"' + text + '"';
  }
}
