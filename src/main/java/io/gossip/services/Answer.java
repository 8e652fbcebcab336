package io.gossip.services;

import org.jspecify.annotations.Nullable;

/**
 * The response to a request for a mandate.
 *
 * @param fence the fencing token if the mandate is granted
 * @param failure why there is no decision
 */
public record Answer(Kind kind, long fence, @Nullable Failure failure) {
  public static final Answer REFUSED = new Answer(Kind.REFUSED, 0, null);

  /** The kinds of response. */
  public enum Kind {
    GRANTED,

    /** Another candidate leads, or the lock was not acquired in time. */
    REFUSED,

    /** The member has no shared data with fenced locks. */
    NO_CONSENSUS,

    /** The outcome is unknown. */
    FAILED
  }

  public static Answer granted(long fence) {
    return new Answer(Kind.GRANTED, fence, null);
  }

  public static Answer failed(Failure failure) {
    return new Answer(
        failure.code() == Failure.CONFLICT ? Kind.NO_CONSENSUS : Kind.FAILED, 0, failure);
  }
}
