package io.gossip.monitoring.health;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;

/**
 * One line of the history: the same thing that happened to one or more members at about the same
 * time.
 *
 * @param at epoch milliseconds of the first occurrence
 * @param until epoch milliseconds of the last occurrence
 * @param members the members concerned; may be empty
 * @param durations the duration behind the sentence for each member, in milliseconds; empty if it
 *     states none
 */
public record Step(
    Kind kind, long at, long until, List<String> members, List<Long> durations, Sentence sentence) {
  /** What happened. */
  public enum Kind {
    STARTED,
    RESTARTED,
    /** Another member restarted without having failed or left. */
    MEMBER_RESTARTED,
    JOINED,
    SUSPECT,
    RESPONDED,
    REFUTED,
    FAILED,
    /** Failed, as this peer found out after its own restart. */
    FOUND_FAILED,
    BACK,
    LEAVING,
    LEFT,
    /** Left, as this peer found out later. */
    FOUND_LEFT,
    FORCE_LEFT,
    REMOVED,
    CHANGED,
    MAINTENANCE,
    DIFFERED,
    PARTITION,
    PARTITION_ENDED,
    USER_EVENT,
    CONFLICT,
    RECOVERY,
    DATA_CONFLICT,
    DATA_DISCARDED,
    /** A singleton stopped running on two members at once. */
    SINGLETON_OVERLAP,
    /** A critical finding began or changed. */
    CRITICAL,
    /** A warning began or changed. */
    WARNING,
    /** A finding ended. */
    RESOLVED,
    ACTION,
    /** An action that was refused, failed or has an unknown outcome. */
    NO_ACTION;

    String text() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  JsonObject toJson() {
    return new JsonObject()
        .put("kind", kind.text())
        .put("at", at)
        .put("until", until)
        .put("members", new JsonArray(members))
        .put("sentence", sentence.toJson());
  }
}
