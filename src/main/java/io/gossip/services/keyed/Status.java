package io.gossip.services.keyed;

/**
 * An endpoint's identity and phase. Only the endpoint increases its version, so the highest version
 * is the latest, whichever way it arrives.
 *
 * @param session a random number that distinguishes the runs of a member
 * @param version the number of phase changes so far
 */
public record Status(String member, long session, long version) {
  private static final Phase[] PHASES = Phase.values();

  public Phase phase() {
    return PHASES[Math.floorMod(version, PHASES.length)];
  }

  /** Returns the next status with the given phase. */
  Status advanceTo(Phase phase) {
    Status next = new Status(member, session, version + 1);
    return next.phase() == phase ? next : next.advanceTo(phase);
  }
}
