package io.gossip.bus.internal;

import io.gossip.member.StateEntry;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * What a candidate for a singleton verticle publishes in the state key {@code singleton.NAME}.
 *
 * @param term counts the instances: higher than any that the member knew of when its own started
 * @param exclusive whether the instance has a mandate by consensus
 */
@NullMarked
public record SingletonMarker(Phase phase, long term, boolean exclusive) {
  /** The prefix of the state key and of the leader election's task. The name follows. */
  public static final String PREFIX = "singleton.";

  /** The phases of a candidate. */
  public enum Phase {
    STANDBY,

    /** Has won the election, and starts once no other member has a claim or an instance. */
    CLAIMING,
    STARTING,
    RUNNING,
    STOPPING,

    /** Has withdrawn for a while, because its instance failed. */
    FAILED;

    /** Returns the name in JSON. */
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Whether the member has an instance that it intends to keep. */
    public boolean active() {
      return this == STARTING || this == RUNNING;
    }

    /** Whether other members must wait. */
    public boolean occupies() {
      return this != STANDBY && this != FAILED;
    }
  }

  /** Returns the value of the state key. */
  public JsonObject toJson() {
    return new JsonObject()
        .put(TransientKeys.FIELD, true)
        .put("phase", phase.text())
        .put("term", term)
        .put("exclusive", exclusive);
  }

  /** Reads an entry. The result is empty if it is not a marker, such as an application's key. */
  public static Optional<SingletonMarker> of(StateEntry entry) {
    if (!entry.key().startsWith(PREFIX)) {
      return Optional.empty();
    }
    JsonObject json = TransientKeys.object(entry);
    if (!json.containsKey(TransientKeys.FIELD) || !(json.getValue("term") instanceof Number term)) {
      return Optional.empty();
    }
    boolean exclusive = Boolean.TRUE.equals(json.getValue("exclusive"));
    return Arrays.stream(Phase.values())
        .filter(phase -> phase.text().equals(json.getValue("phase")))
        .findFirst()
        .map(phase -> new SingletonMarker(phase, term.longValue(), exclusive));
  }
}
