package io.gossip.member.internal;

/** Reasons of member events that the history interprets. They are stored, so do not reword them. */
public final class EventReasons {
  /** A member of the previous run was found to have failed or left. */
  public static final String AFTER_RESTART = "not seen since this peer restarted";

  /** A member of the previous run is no longer known to the cluster. */
  public static final String REPLACED = "replaced while this peer was down";

  /** A member of the previous run is unknown to the cluster, and this peer had left before it. */
  public static final String FORGOTTEN = "not seen since this peer left";

  /** A failed member was marked as left by an operator. */
  public static final String FORCE_LEAVE = "removed with force-leave";

  /** A failed member is listed as left by another member. */
  public static final String REPORTED_LEFT = "listed as left by another member";

  /** Begins the reason of the first event about a known member's new run. */
  public static final String RESTARTED = "restarted";

  private EventReasons() {}

  /** Whether this reason removes a member of the previous run that the cluster no longer knows. */
  public static boolean unknownToCluster(String reason) {
    return reason.equals(REPLACED) || reason.equals(FORGOTTEN);
  }
}
