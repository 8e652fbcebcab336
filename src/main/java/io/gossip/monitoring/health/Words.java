package io.gossip.monitoring.health;

import io.vertx.core.json.JsonArray;
import java.util.List;
import java.util.Locale;

/** Formats numbers, durations and sentences in English. */
final class Words {
  private static final long SECOND = 1_000;
  private static final long MINUTE = 60 * SECOND;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = 24 * HOUR;

  private Words() {}

  static String number(long n) {
    return String.format(Locale.ROOT, "%,d", n);
  }

  static String choose(long n, String singular, String plural) {
    return n == 1 ? singular : plural;
  }

  /** For example, {@code 2 of 9 members}. */
  static String share(int n, int total) {
    return number(n) + " of " + number(total) + " members";
  }

  /** Rounds to a unit that is at most a quarter off: {@code 90 seconds}, {@code 5 minutes}. */
  static String duration(long millis) {
    if (millis < SECOND) {
      return "less than a second";
    }
    if (millis < 2 * MINUTE) {
      return amount(millis, SECOND, "second");
    }
    if (millis < 2 * HOUR) {
      return amount(millis, MINUTE, "minute");
    }
    return millis < 2 * DAY ? amount(millis, HOUR, "hour") : amount(millis, DAY, "day");
  }

  private static String amount(long millis, long unit, String name) {
    long n = Math.round((double) millis / unit);
    return n + " " + choose(n, name, name + "s");
  }

  /** Turns a log-style message into a sentence. */
  static String sentence(String message) {
    return message.isEmpty()
        ? ""
        : message.substring(0, 1).toUpperCase(Locale.ROOT)
            + message.substring(1)
            + (message.endsWith(".") ? "" : ".");
  }

  static List<String> texts(JsonArray array) {
    return array.stream().map(String::valueOf).toList();
  }
}
