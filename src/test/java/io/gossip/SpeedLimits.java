package io.gossip;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Checks that hold only on a fast, idle machine. They are enforced with {@code -Dlong}. */
public final class SpeedLimits {
  public static final boolean ENFORCED = Boolean.getBoolean("long");

  private static final Pattern LOAD =
      Pattern.compile(
          "^\\[vertx-blocked-thread-checker]| WARN BlockedThreadChecker - "
              + "| is short of CPU time|The disk is slow on "
              + "|An event loop of \\S+ is blocked|The event loop \\S+ is blocked here");
  private static final Pattern STACK_TRACE =
      Pattern.compile(
          "\\s+at .*|io\\.vertx\\.core\\.VertxException: Thread blocked|\\S+\\$Stuck.*");

  private SpeedLimits() {}

  public static void assertWithin(long limitMillis, long millis, String what) {
    String result = "%s took %d ms; the limit is %d ms".formatted(what, millis, limitMillis);
    System.out.println(result);
    assertTrue(!ENFORCED || millis <= limitMillis, result);
  }

  /** Removes the log entries with which a node correctly reports a slow machine. */
  public static List<String> withoutLoadWarnings(List<String> log) {
    return ENFORCED ? log : filter(log);
  }

  static List<String> filter(List<String> log) {
    List<String> kept = new ArrayList<>();
    boolean load = false;
    for (String line : log) {
      load = LOAD.matcher(line).find() || (load && STACK_TRACE.matcher(line).matches());
      if (!load) {
        kept.add(line);
      }
    }
    return kept;
  }
}
