package io.gossip.member;

import io.gossip.member.internal.EventReasons;

/**
 * A change in a peer's view. Events are ordered as that peer observed them.
 *
 * @param run the run ID, generated randomly each time the observing peer starts
 * @param seq the sequence number, which starts at 1 in each run
 * @param at the time in epoch milliseconds on the observer's clock
 * @param member the member after the change
 * @param counts the member counts after the change
 * @param reason a human-readable explanation; may be empty
 * @param evidence the evidence for the change
 */
public record MemberEvent(
    String run,
    long seq,
    long at,
    MemberEventType type,
    Member member,
    MemberCounts counts,
    String reason,
    Evidence evidence) {

  /**
   * Returns whether this event reports that another listed member has restarted, and so has lost
   * what it kept in memory. The type is then JOIN, ALIVE or UPDATE. A pause or a network partition
   * is never reported as a restart. Serf agents do not announce restarts.
   */
  public boolean restarted() {
    return reason.startsWith(EventReasons.RESTARTED);
  }
}
