package io.gossip.bus.wording;

import io.gossip.member.Evidence.Attempt;
import io.gossip.member.Evidence.Way;
import io.gossip.member.internal.SomeNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Attempts and durations as a sentence says them. */
public final class AttemptWords {
  private AttemptWords() {}

  /** All of them, those through others of one kind together. */
  public static String of(List<Attempt> attempts) {
    List<String> parts = new ArrayList<>();
    for (int i = 0; i < attempts.size(); i++) {
      Attempt first = attempts.get(i);
      List<String> others = new ArrayList<>();
      while (i < attempts.size() && together(first, attempts.get(i))) {
        others.add(attempts.get(i).through());
        i++;
      }
      if (others.isEmpty()) {
        parts.add(again(attempts, i) ? "another" + outcome(first) : one(first));
      } else {
        parts.add(through(first, others, !parts.isEmpty()));
        i--;
      }
    }
    return String.join("; ", parts);
  }

  /** {@code 0.42 ms}, {@code 480 ms}, {@code 4.2 s}. */
  static String duration(double millis) {
    if (millis >= 1000) {
      return String.format(Locale.ROOT, "%.1f s", millis / 1000);
    }
    return millis >= 10 || millis == Math.rint(millis)
        ? Math.round(millis) + " ms"
        : String.format(Locale.ROOT, "%.2f ms", millis);
  }

  private static boolean together(Attempt first, Attempt next) {
    return first.way() == next.way()
        && (first.way() == Way.INDIRECT || first.way() == Way.CONNECT)
        && !first.through().isEmpty()
        && !next.through().isEmpty()
        && first.outcome() == next.outcome()
        && first.at() == next.at();
  }

  /** A second connection that had the same outcome as the first. */
  private static boolean again(List<Attempt> attempts, int i) {
    Attempt last = i == 0 ? null : attempts.get(i - 1);
    return last != null
        && last.way() == Way.CONNECT
        && last.through().isEmpty()
        && last.way() == attempts.get(i).way()
        && last.outcome() == attempts.get(i).outcome();
  }

  private static String through(Attempt first, List<String> others, boolean also) {
    String names = SomeNames.all(others);
    if (first.way() == Way.CONNECT) {
      return names + (also ? " also" : "") + " reported a refused connection";
    }
    return switch (first.outcome()) {
      case NACK -> "indirect pings through " + names + " got no response";
      case ANSWERED -> "indirect pings through " + names + " succeeded";
      default -> names + " did not reply to the request for an indirect ping";
    };
  }

  private static String one(Attempt attempt) {
    String what =
        switch (attempt.way()) {
          case PING -> "a ping";
          case INDIRECT -> "an indirect ping";
          case TCP -> "a TCP ping";
          case WATCH -> "the monitoring connection";
          case CONNECT -> "a connection";
        };
    return what + outcome(attempt);
  }

  private static String outcome(Attempt attempt) {
    String millis = duration(attempt.millis());
    return switch (attempt.outcome()) {
      case SILENT -> " got no response within " + millis;
      case NACK -> " got no response";
      case REFUSED -> " was refused after " + millis;
      case ENDED -> attempt.way() == Way.WATCH ? " closed" : " was reset after " + millis;
      case ANSWERED -> " succeeded after " + millis;
    };
  }
}
