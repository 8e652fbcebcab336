package io.gossip.core.protocol.table;

/**
 * What is kept of those few members that are suspect, that have announced a maintenance, or that
 * come and go.
 *
 * <p>The penalty halves with time, as in the damping of routes (RFC 2439), but shuts nobody out: it
 * only gives the member more time to refute. Only refuted suspicions do that: they were false
 * alarms, whereas a member that returns from a failure may really have been down.
 */
public final class Remarks {
  /** Penalty for each return of a member that had been declared dead. */
  private static final double RETURN = 1;

  /** Penalty for each suspicion that it refuted. */
  private static final double REFUTED = 0.5;

  /** Longest a suspicion gets, as a multiple. */
  private static final double MAX_STRETCH = 4;

  private static final double MAX_PENALTY = 16;

  /** Runs while the member is suspect, else {@code null}. */
  Suspicion suspicion;

  /** The announced maintenance ends, epoch milliseconds; 0 for none. */
  long awayUntil;

  /** When the member last refuted a suspicion or returned from a failure. */
  long backAt = Long.MIN_VALUE;

  private long halfLifeMillis = 1;
  private double penalty;
  private double falseAlarms;
  private long penaltyAt;

  /** Whether nothing is kept any more. */
  boolean empty() {
    return suspicion == null && awayUntil == 0 && penalty == 0 && backAt == Long.MIN_VALUE;
  }

  /** The member is back after it was declared failed. */
  public void returned(long now, long halfLife) {
    add(now, halfLife, RETURN, 0);
  }

  /** The member has refuted a suspicion in time. */
  public void refuted(long now, long halfLife) {
    add(now, halfLife, REFUTED, REFUTED);
  }

  private void add(long now, long halfLife, double amount, double alarms) {
    falseAlarms = Math.min(MAX_PENALTY, decayed(falseAlarms, now) + alarms);
    penalty = Math.min(MAX_PENALTY, penalty(now) + amount);
    halfLifeMillis = halfLife;
    penaltyAt = now;
  }

  double penalty(long now) {
    return decayed(penalty, now);
  }

  private double decayed(double value, long now) {
    return value == 0 ? 0 : value * Math.pow(0.5, (double) (now - penaltyAt) / halfLifeMillis);
  }

  /** By how much its suspicions are longer than others': two false alarms cost nothing. */
  double stretch(long now) {
    return Math.max(1, Math.min(MAX_STRETCH, decayed(falseAlarms, now)));
  }
}
