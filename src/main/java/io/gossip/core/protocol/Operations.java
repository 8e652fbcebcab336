package io.gossip.core.protocol;

/**
 * What helps those who run a group through outages; each step stands alone.
 *
 * @param flapHalfLifeMillis the penalty of members that come and go halves in so long, 0 for none
 * @param leaveAcks members that shall confirm that they have heard our leave, 0 for none
 * @param partitionPercent of the group that has to be lost at once to suspect a partition, 0 never
 * @param canaryMillis between two rumours of the group that only measure, 0 for none
 */
public record Operations(
    long flapHalfLifeMillis, int leaveAcks, int partitionPercent, long canaryMillis) {
  /** All steps but one: measuring helps nobody but those who look. */
  public static final Operations ALL = new Operations(600_000, 3, 30, 0);

  /** None: memberlist's rules alone. */
  public static final Operations NONE = new Operations(0, 0, 0, 0);

  public Operations {
    Setting.FLAP_HALF_LIFE.checked(flapHalfLifeMillis);
    Setting.LEAVE_ACKS.checked(leaveAcks);
    Setting.PARTITION_PERCENT.checked(partitionPercent);
    if (Setting.CANARY_INTERVAL.checked(canaryMillis) != 0 && canaryMillis < 1_000) {
      throw new IllegalArgumentException(
          "canaryIntervalMillis must be 0 or at least 1000, was " + canaryMillis);
    }
  }
}
