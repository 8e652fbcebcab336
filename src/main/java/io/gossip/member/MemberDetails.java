package io.gossip.member;

import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * Optional details of a member.
 *
 * @param awayUntil the end of its maintenance window, in epoch milliseconds
 * @param rttMillis the last measured round-trip time in milliseconds
 * @param suspicion the suspicion level, from 0 (not suspected) to 1 (about to be declared failed)
 * @param version the software version that the member reports
 * @param penalty the flapping penalty, which extends the suspicion timeout and decays exponentially
 */
public record MemberDetails(
    OptionalLong awayUntil,
    OptionalDouble rttMillis,
    OptionalDouble suspicion,
    Optional<String> version,
    OptionalDouble penalty) {
  /** No details. */
  public static final MemberDetails NONE =
      new MemberDetails(
          OptionalLong.empty(), OptionalDouble.empty(), OptionalDouble.empty(), Optional.empty());

  /** Creates details without a flapping penalty. */
  public MemberDetails(
      OptionalLong awayUntil,
      OptionalDouble rttMillis,
      OptionalDouble suspicion,
      Optional<String> version) {
    this(awayUntil, rttMillis, suspicion, version, OptionalDouble.empty());
  }
}
