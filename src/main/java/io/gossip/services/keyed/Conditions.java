package io.gossip.services.keyed;

import io.gossip.member.internal.SomeNames;
import io.gossip.services.MinorityWait;
import java.util.List;
import java.util.function.Consumer;

/**
 * What an operator must know about a server, although none of its calls may fail.
 *
 * @param cutOff whether it leaves keys to servers that it cannot reach
 * @param savesHeld whether timers and releases wait, because a silent server may have their keys
 * @param timerDelayMillis how long the most overdue timer has waited for others
 * @param disagreeing the other servers that have another value of {@code exclusive}
 */
public record Conditions(
    boolean cutOff, boolean savesHeld, long timerDelayMillis, List<String> disagreeing) {
  static final Conditions NONE = new Conditions(false, false, 0, List.of());

  private static final int NAMES = 8;

  /** Logs the changes. */
  void report(Conditions before, Settings settings, MinorityWait wait, Consumer<String> log) {
    if (cutOff && !before.cutOff) {
      log.accept(
          settings.exclusive()
              ? "not taking over the keys of unreachable servers that shared data still lists"
              : "may be cut off, so takeovers wait (takeoverDelayMillis %d): %s"
                  .formatted(settings.takeoverDelayMillis(), wait.describe()));
    }
    if (savesHeld != before.savesHeld) {
      log.accept(
          savesHeld
              ? "holding its saves (timers and releases), because a server that does not respond"
                  + " may have taken its keys"
              : "no longer holding its saves");
    }
    if (!before.disagreeing.containsAll(disagreeing)) {
      log.accept(
          "exclusive is %s here but %s on %s, so some keys have no fencing token"
              .formatted(
                  settings.exclusive(), !settings.exclusive(), SomeNames.of(disagreeing, NAMES)));
    }
  }
}
