package io.gossip.services;

import org.jspecify.annotations.Nullable;

/**
 * The response to a request for a mandate.
 *
 * @param fence the fencing token if the mandate is granted
 * @param cause the reason for a failure, if known
 */
public record Answer(Kind kind, long fence, @Nullable Throwable cause) {
  public static final Answer REFUSED = new Answer(Kind.REFUSED, 0, null);
  public static final Answer NO_CONSENSUS = new Answer(Kind.NO_CONSENSUS, 0, null);
  public static final Answer NOT_SERVED = new Answer(Kind.NOT_SERVED, 0, null);

  /** The kinds of response. */
  public enum Kind {
    GRANTED,

    /** Another candidate leads, or the lock was not acquired in time. */
    REFUSED,

    /** The node has no shared data with fenced locks. */
    NO_CONSENSUS,

    /** The member has no mandate service, or it has not started yet. */
    NOT_SERVED,

    /** The outcome is unknown. */
    FAILED
  }

  public static Answer granted(long fence) {
    return new Answer(Kind.GRANTED, fence, null);
  }

  public static Answer failed(Throwable cause) {
    return new Answer(Kind.FAILED, 0, cause);
  }
}
