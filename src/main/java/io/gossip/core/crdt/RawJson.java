package io.gossip.core.crdt;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The text of one JSON value, which is split on demand. The core has no JSON library, and passes
 * the value of a register on as it was written. All methods throw {@link IllegalArgumentException}
 * for malformed text or another type.
 */
record RawJson(String text) {
  /** Above the depth that a write through the event bus may have. */
  private static final int MAX_DEPTH = 128;

  private static final Pattern LITERAL =
      Pattern.compile("true|false|null|-?(?:0|[1-9]\\d*+)(?:\\.\\d++)?(?:[eE][-+]?\\d++)?");

  private static final String ESCAPES = "\"\\/bfnrt";
  private static final String ESCAPED = "\"\\/\b\f\n\r\t";

  /** The fields of an object, in their order. */
  Map<String, RawJson> fields() {
    Reader in = new Reader(text);
    return in.ended(in.object(0));
  }

  List<RawJson> items() {
    Reader in = new Reader(text);
    return in.ended(in.array(0));
  }

  String string() {
    Reader in = new Reader(text);
    return in.ended(in.string());
  }

  long number() {
    return Long.parseLong(text);
  }

  /** Returns a field that must exist. */
  static RawJson required(Map<String, RawJson> fields, String name) {
    RawJson value = fields.get(name);
    if (value == null) {
      throw new IllegalArgumentException("the field " + name + " is missing");
    }
    return value;
  }

  /** Encodes a string. Surrogates are escaped, because UTF-8 cannot carry an unpaired one. */
  static String quote(String string) {
    StringBuilder quoted = new StringBuilder("\"");
    for (int i = 0; i < string.length(); i++) {
      char c = string.charAt(i);
      if (c == '"' || c == '\\') {
        quoted.append('\\').append(c);
      } else if (c < ' ' || Character.isSurrogate(c)) {
        quoted.append("\\u").append(HexFormat.of().toHexDigits(c));
      } else {
        quoted.append(c);
      }
    }
    return quoted.append('"').toString();
  }

  private static final class Reader {
    private final String text;
    private int at;

    Reader(String text) {
      this.text = text;
    }

    Map<String, RawJson> object(int depth) {
      Map<String, RawJson> fields = new LinkedHashMap<>();
      expect('{');
      if (!accept('}')) {
        do {
          String name = string();
          expect(':');
          fields.put(name, value(depth + 1));
        } while (accept(','));
        expect('}');
      }
      return fields;
    }

    List<RawJson> array(int depth) {
      List<RawJson> items = new ArrayList<>();
      expect('[');
      if (!accept(']')) {
        do {
          items.add(value(depth + 1));
        } while (accept(','));
        expect(']');
      }
      return items;
    }

    private RawJson value(int depth) {
      skipSpace();
      require(depth <= MAX_DEPTH && at < text.length());
      int start = at;
      switch (text.charAt(at)) {
        case '{' -> object(depth);
        case '[' -> array(depth);
        case '"' -> string();
        default -> {
          Matcher literal = LITERAL.matcher(text).region(at, text.length());
          require(literal.lookingAt());
          at = literal.end();
        }
      }
      return new RawJson(text.substring(start, at));
    }

    String string() {
      expect('"');
      StringBuilder string = new StringBuilder();
      for (char c = next(); c != '"'; c = next()) {
        require(c >= ' ');
        string.append(c == '\\' ? escaped() : c);
      }
      return string.toString();
    }

    private char escaped() {
      char c = next();
      if (c == 'u') {
        require(at + 4 <= text.length());
        at += 4;
        return (char) HexFormat.fromHexDigits(text, at - 4, at);
      }
      require(ESCAPES.indexOf(c) >= 0);
      return ESCAPED.charAt(ESCAPES.indexOf(c));
    }

    <T> T ended(T result) {
      skipSpace();
      require(at == text.length());
      return result;
    }

    private char next() {
      require(at < text.length());
      return text.charAt(at++);
    }

    private void expect(char c) {
      require(accept(c));
    }

    private boolean accept(char c) {
      skipSpace();
      boolean found = at < text.length() && text.charAt(at) == c;
      at += found ? 1 : 0;
      return found;
    }

    private void skipSpace() {
      while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) {
        at++;
      }
    }

    private void require(boolean wellFormed) {
      if (!wellFormed) {
        throw new IllegalArgumentException("unexpected JSON at position " + at);
      }
    }
  }
}
