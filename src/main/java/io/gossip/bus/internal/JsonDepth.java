package io.gossip.bus.internal;

import io.gossip.member.Bytes;
import org.jspecify.annotations.NullMarked;

/** Measures the nesting of a JSON text without parsing it, which could overflow the stack. */
@NullMarked
public final class JsonDepth {
  private JsonDepth() {}

  /** How many arrays and objects are open at once in a JSON text. */
  public static int of(Bytes json) {
    int depth = 0;
    int deepest = 0;
    boolean quoted = false;
    for (int i = 0; i < json.length(); i++) {
      int letter = json.at(i);
      if (quoted) {
        i += letter == '\\' ? 1 : 0;
        quoted = letter != '"';
      } else if (letter == '"') {
        quoted = true;
      } else if (letter == '[' || letter == '{') {
        deepest = Math.max(deepest, ++depth);
      } else if (letter == ']' || letter == '}') {
        depth--;
      }
    }
    return deepest;
  }
}
