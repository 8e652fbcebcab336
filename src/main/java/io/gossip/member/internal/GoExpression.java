package io.gossip.member.internal;

import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * Translates a Go (RE2) regular expression to Java syntax. Groups do not capture, so there are no
 * backreferences. Like Go, it rejects lookaround, possessive and doubled repetitions, and repeat
 * counts above 1,000. It also rejects octal escapes and {@code \C}, which it cannot translate.
 */
public final class GoExpression {
  public static final int MAX_EMPTY_WAYS = 16;

  /** Go's word characters are ASCII only, but Java's {@code \b} also counts combining marks. */
  private static final String WORD_EDGE = "(?:(?<=\\w)(?!\\w)|(?<!\\w)(?=\\w))";

  private static final String NO_WORD_EDGE = "(?:(?<=\\w)(?=\\w)|(?<!\\w)(?!\\w))";

  private static final int MAX_DEPTH = 64;
  private static final int MAX_REPEAT = 1_000;
  private static final Pattern REPEAT = Pattern.compile("\\{(\\d+)(,(\\d*))?\\}");
  private static final Pattern NAME = Pattern.compile("\\?P?<\\w+>");
  private static final Pattern FLAGS = Pattern.compile("\\?([imsU]*)(?:-([imsU]+))?([:)])");
  private static final Pattern POSIX = Pattern.compile("\\[:(\\^?)(\\w+):\\]");
  private static final Pattern UNICODE = Pattern.compile("([pP])(?:(\\w)|\\{(\\^?)(\\w+)\\})");
  private static final Pattern HEX = Pattern.compile("x(?:\\p{XDigit}{2}|\\{\\p{XDigit}{1,8}\\})");
  private static final Map<String, String> POSIX_NAMES =
      Map.ofEntries(
          Map.entry("alnum", "Alnum"),
          Map.entry("alpha", "Alpha"),
          Map.entry("ascii", "ASCII"),
          Map.entry("blank", "Blank"),
          Map.entry("cntrl", "Cntrl"),
          Map.entry("digit", "Digit"),
          Map.entry("graph", "Graph"),
          Map.entry("lower", "Lower"),
          Map.entry("print", "Print"),
          Map.entry("punct", "Punct"),
          Map.entry("space", "Space"),
          Map.entry("upper", "Upper"),
          Map.entry("xdigit", "XDigit"));

  /** Whether a subexpression can match the empty string, and in at most how many ways. */
  private record Shape(boolean empty, int ways) {
    static final Shape CHARACTER = new Shape(false, 1);
    static final Shape NOTHING = new Shape(true, 1);
  }

  private final String in;
  private final StringBuilder out = new StringBuilder();
  private int at;
  private int depth;
  private boolean manyLines;
  private final int emptyWays;

  /**
   * Parses an expression.
   *
   * @throws PatternSyntaxException if it is invalid or unsupported
   */
  public GoExpression(String in) {
    this.in = in;
    this.emptyWays = alternatives().ways();
    if (at < in.length()) {
      throw refusal("unexpected )");
    }
  }

  /**
   * Returns the equivalent Java pattern.
   *
   * @throws PatternSyntaxException if Java rejects it, for example because of an unknown script
   */
  public Pattern pattern() {
    return Pattern.compile(out.toString(), Pattern.UNIX_LINES);
  }

  /** An upper bound on the number of paths between two characters that consume no input. */
  public int emptyWays() {
    return emptyWays;
  }

  private Shape alternatives() {
    boolean empty = false;
    int emptyWays = 0;
    int most = 1;
    do {
      Shape branch = sequence();
      empty |= branch.empty();
      emptyWays += branch.empty() ? branch.ways() : 0;
      most = Math.max(most, branch.ways());
    } while (copied('|'));
    return shape(empty, Math.max(emptyWays, most));
  }

  private Shape sequence() {
    Shape all = Shape.NOTHING;
    while (at < in.length() && in.charAt(at) != '|' && in.charAt(at) != ')') {
      Shape next = repeated(atom());
      all = shape(all.empty() && next.empty(), all.ways() * next.ways());
    }
    return all;
  }

  private Shape repeated(Shape once) {
    int from = at;
    boolean optional = repetition(once);
    if (at == from) {
      return once;
    }
    out.append(in, from, at);
    if (at < in.length() && in.charAt(at) == '?') {
      at++; // A lazy quantifier matches the same values as a greedy one.
    }
    if (at < in.length() && ("*+?".indexOf(in.charAt(at)) >= 0 || looking(REPEAT) != null)) {
      throw refusal("nested repetition operator");
    }
    // After an empty iteration, Java tries to continue both with and without it.
    int ways = once.empty() ? once.ways() + 1 : once.ways();
    return shape(optional || once.empty(), ways * ways);
  }

  /** Consumes a quantifier, if there is one, and returns whether it allows zero repetitions. */
  private boolean repetition(Shape once) {
    if (at == in.length()) {
      return false;
    }
    char sign = in.charAt(at);
    if ("*+?".indexOf(sign) >= 0) {
      at++;
      return sign != '+';
    }
    MatchResult counts = looking(REPEAT);
    if (counts == null) {
      return false;
    }
    int least = count(counts.group(1));
    boolean bounded = counts.group(3) != null && !counts.group(3).isEmpty();
    if (once.empty() || (bounded && count(counts.group(3)) < least)) {
      throw refusal("invalid repetition");
    }
    at += counts.group().length();
    return least == 0;
  }

  private int count(String digits) {
    if (digits.length() > 4 || Integer.parseInt(digits) > MAX_REPEAT) {
      throw refusal("repeat count too large");
    }
    return Integer.parseInt(digits);
  }

  private Shape atom() {
    if (looking(REPEAT) != null) {
      throw refusal("nothing to repeat");
    }
    char c = in.charAt(at++);
    return switch (c) {
      case '(' -> group();
      case '[' -> characterClass();
      case '\\' -> escape(false);
      case '^' -> emit(manyLines ? "(?<![^\\n])" : "\\A", Shape.NOTHING);
      case '$' -> emit(manyLines ? "(?![^\\n])" : "\\z", Shape.NOTHING);
      case '*', '+', '?' -> throw refusal("nothing to repeat");
      case '{', '}', ']' -> emit("\\" + c, Shape.CHARACTER);
      default -> emit(String.valueOf(c), Shape.CHARACTER);
    };
  }

  private Shape group() {
    boolean outside = manyLines;
    MatchResult flags = looking(FLAGS);
    MatchResult name = looking(NAME);
    if (flags != null) {
      at += flags.group().length();
      flags(flags);
      if (flags.group(3).equals(")")) {
        return Shape.NOTHING;
      }
    } else {
      at += name == null ? 0 : name.group().length();
      out.append("(?:");
    }
    if (++depth > MAX_DEPTH) {
      throw refusal("groups nested too deeply");
    }
    Shape inside = alternatives();
    if (!copied(')')) {
      throw refusal("missing )");
    }
    depth--;
    manyLines = outside;
    return inside;
  }

  private void flags(MatchResult flags) {
    String on = flags.group(1);
    String off = flags.group(2) == null ? "" : flags.group(2);
    manyLines = (manyLines || on.contains("m")) && !off.contains("m");
    out.append("(?").append(known(on));
    out.append(known(off).isEmpty() ? "" : "-").append(known(off)).append(flags.group(3));
  }

  /**
   * Drops the ungreedy flag, which does not affect whether a value matches. Case folding is
   * Unicode's.
   */
  private static String known(String flags) {
    return flags.replaceAll("[mU]", "").replace("i", "iu");
  }

  private Shape characterClass() {
    out.append('[');
    copied('^');
    int first = at;
    while (at < in.length()) {
      char c = in.charAt(at);
      if (c == ']' && at > first) {
        at++;
        return emit("]", Shape.CHARACTER);
      }
      classMember(c);
    }
    throw refusal("missing ]");
  }

  private void classMember(char c) {
    MatchResult posix = c == '[' ? looking(POSIX) : null;
    if (posix != null) {
      at += posix.group().length();
      out.append(posix.group(1).isEmpty() ? "\\p{" : "\\P{").append(posixName(posix.group(2)));
      out.append('}');
      return;
    }
    at++;
    if (c == '\\') {
      escape(true);
    } else {
      // Java would read nested classes as a union, and && as an intersection.
      out.append("[]&^".indexOf(c) >= 0 ? "\\" + c : String.valueOf(c));
    }
  }

  private String posixName(String name) {
    String known = name.equals("word") ? "IsWord" : POSIX_NAMES.get(name);
    if (known == null) {
      throw refusal("unknown character class");
    }
    return known;
  }

  private Shape escape(boolean inClass) {
    if (at == in.length()) {
      throw refusal("trailing backslash");
    }
    char c = in.charAt(at);
    if (c == 'x' || c == 'p' || c == 'P') {
      return codedCharacter(c == 'x' ? looking(HEX) : looking(UNICODE), c == 'x');
    }
    at++;
    if (c == 'Q' && !inClass) {
      return quoted();
    }
    if ((c == 'b' || c == 'B') && !inClass) {
      return emit(c == 'b' ? WORD_EDGE : NO_WORD_EDGE, Shape.NOTHING);
    }
    if ("Az".indexOf(c) >= 0 && !inClass) {
      return emit("\\" + c, Shape.NOTHING);
    }
    boolean punctuation = c < 128 && !Character.isLetterOrDigit(c);
    if (!punctuation && "aftnrvdDwWsS".indexOf(c) < 0) {
      throw refusal("unknown escape sequence");
    }
    return switch (c) {
      case 'v' -> emit("\\x0B", Shape.CHARACTER);
      case 's' -> emit("[\\t\\n\\f\\r ]", Shape.CHARACTER);
      case 'S' -> emit("[^\\t\\n\\f\\r ]", Shape.CHARACTER);
      default -> emit("\\" + c, Shape.CHARACTER);
    };
  }

  private Shape codedCharacter(@Nullable MatchResult code, boolean hex) {
    if (code == null) {
      throw refusal("unknown escape sequence");
    }
    at += code.group().length();
    if (hex) {
      return emit("\\" + code.group(), Shape.CHARACTER);
    }
    String name = code.group(2) == null ? code.group(4) : code.group(2);
    boolean negated = code.group(1).equals("P") ^ "^".equals(code.group(3));
    // A name of more than two letters is a Unicode script, which Java prefixes with "Is".
    String known = name.length() > 2 ? "Is" + name : name;
    return emit((negated ? "\\P{" : "\\p{") + known + "}", Shape.CHARACTER);
  }

  private Shape quoted() {
    int end = in.indexOf("\\E", at);
    String text = in.substring(at, end < 0 ? in.length() : end);
    at = end < 0 ? in.length() : end + 2;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      boolean special = c < 128 && !Character.isLetterOrDigit(c);
      out.append(special ? "\\" : "").append(c);
    }
    return text.isEmpty() ? emit("(?:)", Shape.NOTHING) : Shape.CHARACTER;
  }

  private Shape emit(String java, Shape shape) {
    out.append(java);
    return shape;
  }

  private boolean copied(char c) {
    if (at == in.length() || in.charAt(at) != c) {
      return false;
    }
    at++;
    out.append(c);
    return true;
  }

  private @Nullable MatchResult looking(Pattern pattern) {
    Matcher matcher = pattern.matcher(in).region(at, in.length());
    return matcher.lookingAt() ? matcher.toMatchResult() : null;
  }

  private Shape shape(boolean empty, int ways) {
    if (ways > MAX_EMPTY_WAYS) {
      throw refusal("too many ways to match the empty string");
    }
    return new Shape(empty, ways);
  }

  private PatternSyntaxException refusal(String why) {
    return new PatternSyntaxException(why, in, at);
  }
}
