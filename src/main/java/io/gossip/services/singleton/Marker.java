package io.gossip.services.singleton;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What a candidate for a singleton verticle publishes in the state key {@code singleton.NAME}.
 *
 * @param term ranks the instances: higher than any that the member knew of when its own started, or
 *     lower than any if it was in the minority
 * @param exclusive whether the instance has a mandate by consensus
 * @param evidence affects no decision
 * @param stopped why the member has stopped its last instance; null if it has not
 */
public record Marker(
    Phase phase,
    long term,
    boolean exclusive,
    OverlapEvidence evidence,
    Move.@Nullable Reason stopped) {
  /** The prefix of the state key and of the leader election's task. The name follows. */
  public static final String PREFIX = "singleton.";

  /** Creates a marker without evidence of an overlap. */
  public Marker(Phase phase, long term, boolean exclusive) {
    this(phase, term, exclusive, OverlapEvidence.NONE, null);
  }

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

    boolean hasInstance() {
      return this == STARTING || this == RUNNING || this == STOPPING;
    }

    /** Whether other members must wait. */
    public boolean occupies() {
      return this != STANDBY && this != FAILED;
    }
  }
}
