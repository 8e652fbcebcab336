package io.gossip.monitoring.health;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Failures that were detected close together, and their outcome.
 *
 * @param at epoch milliseconds at which the first failure was detected
 * @param members what became of each failed member, in the order of their failures
 * @param partition whether a partition was suspected
 * @param times how often the members failed; more than 1 if they were flapping
 * @param flapping whether they were still flapping at the end of the period
 * @param millis from the first failure until the last member was back; empty if some did not come
 *     back, or if this peer was down for a part of the incident
 */
public record Incident(
    long at,
    Map<String, Outcome> members,
    boolean partition,
    int times,
    boolean flapping,
    OptionalLong millis,
    List<Sentence> sentences) {
  /** How a member's failure ended. */
  public enum Outcome {
    /** It had not ended by the end of the period. */
    FAILED,
    BACK,
    FORCE_LEFT,
    /** Reported as left, for an unknown reason. */
    LEFT,
    /** Dropped from the member list while failed. */
    REMOVED;

    String text() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  JsonObject toJson() {
    JsonObject outcomes = new JsonObject();
    members.forEach((name, outcome) -> outcomes.put(name, outcome.text()));
    JsonObject json =
        new JsonObject().put("at", at).put("members", outcomes).put("partition", partition);
    if (times > 1) {
      json.put("times", times);
    }
    if (flapping) {
      json.put("flapping", true);
    }
    millis.ifPresent(value -> json.put("millis", value));
    return json.put("sentences", new JsonArray(sentences.stream().map(Sentence::toJson).toList()));
  }
}
