package io.gossip.services.jobs;

import io.gossip.member.internal.Printable;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the cluster remembers of a job. It is stored as lines of {@code field=value}. Times are
 * epoch milliseconds.
 *
 * @param covered no due time up to this one begins a run. It never decreases, so neither a slow
 *     clock nor a changed schedule repeats a due time
 * @param next the first due time after {@code covered}, by the schedule of the last writer
 * @param running the run that has begun, and whose end is not recorded
 */
public record JobRecord(long covered, long next, @Nullable Run running, @Nullable Ended last) {
  /** The shared map that has the record of each job under its name. */
  public static final String MAP = "__vertx.gossip.jobs";

  /** Precedes a job's name in the names of its singleton and its lock. */
  public static final String PREFIX = "gossip.job.";

  /** The longest member name or error in a record. */
  static final int MAX_TEXT_CHARS = 300;

  private static final String FORMAT = "1";

  /** One attempt at a due time. Its token makes each record differ from all earlier ones. */
  public record Run(long due, long start, long token, String member) {
    public Run {
      member = bounded(member);
    }
  }

  /** A run that has ended. The error is null if it has succeeded. */
  public record Ended(Run run, long end, @Nullable String error) {
    public Ended {
      error = error == null ? null : bounded(error);
    }
  }

  private static String bounded(String text) {
    String line = Printable.of(text);
    if (line.length() <= MAX_TEXT_CHARS) {
      return line;
    }
    return line.substring(0, line.offsetByCodePoints(MAX_TEXT_CHARS, -1)) + "…";
  }

  String encode() {
    StringBuilder text = new StringBuilder();
    add(text, "format", FORMAT);
    add(text, "covered", covered);
    add(text, "next", next);
    if (running != null) {
      addRun(text, "running", running);
    }
    if (last != null) {
      addRun(text, "last", last.run);
      add(text, "last.end", last.end);
      if (last.error != null) {
        add(text, "last.error", last.error);
      }
    }
    return text.toString();
  }

  private static void addRun(StringBuilder text, String name, Run run) {
    add(text, name + ".due", run.due);
    add(text, name + ".start", run.start);
    add(text, name + ".token", run.token);
    add(text, name + ".member", run.member);
  }

  private static void add(StringBuilder text, String field, Object value) {
    text.append(field).append('=').append(value).append('\n');
  }

  /**
   * Reads a record, and ignores unknown fields.
   *
   * @throws IllegalArgumentException if it is damaged or has another format
   */
  static JobRecord decode(String text) {
    Map<String, String> fields = new HashMap<>();
    text.lines()
        .map(line -> line.split("=", 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts -> fields.put(parts[0], parts[1]));
    String format = field(fields, "format");
    if (!format.equals(FORMAT)) {
      throw new IllegalArgumentException("format must be " + FORMAT + ", was " + bounded(format));
    }
    Run last = run(fields, "last");
    return new JobRecord(
        number(fields, "covered"),
        number(fields, "next"),
        run(fields, "running"),
        last == null
            ? null
            : new Ended(last, number(fields, "last.end"), fields.get("last.error")));
  }

  private static @Nullable Run run(Map<String, String> fields, String name) {
    return fields.containsKey(name + ".due")
        ? new Run(
            number(fields, name + ".due"),
            number(fields, name + ".start"),
            number(fields, name + ".token"),
            field(fields, name + ".member"))
        : null;
  }

  private static long number(Map<String, String> fields, String name) {
    String value = field(fields, name);
    try {
      return Long.parseLong(value);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(name + " must be a number, was " + bounded(value), e);
    }
  }

  private static String field(Map<String, String> fields, String name) {
    String value = fields.get(name);
    if (value == null) {
      throw new IllegalArgumentException(name + " is missing");
    }
    return value;
  }
}
