package io.gossip.singleton;

import org.jspecify.annotations.Nullable;

/**
 * The last time that a singleton stopped on one member, as a candidate saw it.
 *
 * @param at when it started again or, while it runs nowhere, when it stopped
 * @param to where it started again; null while it runs nowhere
 */
public record Move(long at, String from, @Nullable String to, Reason reason) {
  /** Why an instance ended. Each reason is more specific than those before it. */
  public enum Reason {
    /** The member is still a candidate. It lost its mandate, or another instance prevailed. */
    STOPPED,
    /** The member is no longer a candidate. */
    WITHDRAWN,
    /** The application undeployed the instance. */
    ENDED,
    LEFT,
    FAILED
  }
}
