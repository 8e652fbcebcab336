package io.gossip.services.keyed;

import io.gossip.member.internal.Printable;
import io.gossip.services.ServiceHost;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Keeps a fault that affects every request from flooding the log. */
final class Warnings {
  /** After this time, a cause is logged again, so that a later incident leaves a trace too. */
  static final long REPEAT_MILLIS = 3_600_000;

  static final int MAX_CAUSES = 100;

  private static final long PAUSE_MILLIS = 1_000;
  private static final long LATE_MILLIS = 3_000;
  private static final long LATE_REPEAT_MILLIS = 60_000;
  private static final int FRAMES = 5;
  private static final int MAX_DEPTH = 8;
  private static final Pattern NUMBER = Pattern.compile("\\d+");

  private final ServiceHost host;
  private final Map<List<Object>, Long> loggedAt = new HashMap<>();
  private long last = Long.MIN_VALUE;
  private long lastLateTimers = Long.MIN_VALUE;
  private int suppressed;

  Warnings(ServiceHost host) {
    this.host = host;
  }

  /** Logs at most one warning a second. */
  void warn(String problem, @Nullable Throwable cause) {
    if (last > host.now() - PAUSE_MILLIS) {
      suppressed++;
      return;
    }
    String note = suppressed == 0 ? "" : " (" + suppressed + " earlier warnings suppressed)";
    host.log(Level.WARNING, problem + note, cause);
    last = host.now();
    suppressed = 0;
  }

  /** Logs late timers at most once a minute. */
  void timerDelay(long millis) {
    if (millis >= LATE_MILLIS && lastLateTimers <= host.now() - LATE_REPEAT_MILLIS) {
      lastLateTimers = host.now();
      host.log(
          Level.WARNING,
          "timers are " + millis + " ms late, because more are due than complete",
          null);
    }
  }

  /**
   * Logs the failure of one of the application's functions, once for each cause.
   *
   * @param problem says what failed; the same for all keys
   */
  void failed(String problem, String key, String message, @Nullable Throwable cause) {
    long now = host.now();
    List<Object> identity = List.of(problem, origin(key, message, cause));
    Long logged = loggedAt.get(identity);
    if (logged != null && now - logged < REPEAT_MILLIS) {
      return;
    }
    loggedAt.values().removeIf(time -> now - time >= REPEAT_MILLIS);
    String text = problem + " " + Printable.of(key);
    if (loggedAt.size() < MAX_CAUSES) {
      loggedAt.put(identity, now);
      host.log(Level.WARNING, text + "; this cause is not logged again for an hour", cause);
    } else {
      warn(text, cause);
    }
  }

  /** The type and place of the root cause. Without a stack trace, its text stands in. */
  private static Object origin(String key, String message, @Nullable Throwable cause) {
    Throwable root = cause;
    for (int depth = 0; root != null && root.getCause() != null && depth < MAX_DEPTH; depth++) {
      root = root.getCause();
    }
    StackTraceElement[] frames = root == null ? new StackTraceElement[0] : root.getStackTrace();
    return root == null || frames.length == 0
        ? NUMBER.matcher(message.replace(key, "")).replaceAll("")
        : List.of(root.getClass(), List.of(Arrays.copyOf(frames, Math.min(FRAMES, frames.length))));
  }
}
