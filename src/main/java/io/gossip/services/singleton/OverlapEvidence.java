package io.gossip.services.singleton;

import java.util.List;
import java.util.OptionalLong;

/**
 * The part of a {@link Marker} with which candidates find out that two instances ran at once.
 *
 * @param ended identifies this member's last instance that has ended
 * @param outlived the instances of other members whose end this member's instance has seen
 * @param overlaps those of the instance that has ended
 */
public record OverlapEvidence(OptionalLong ended, List<Outlived> outlived, List<Overlap> overlaps) {
  /** The evidence of a member that has had no instance. */
  public static final OverlapEvidence NONE =
      new OverlapEvidence(OptionalLong.empty(), List.of(), List.of());

  /**
   * The response to another member's {@code ended}.
   *
   * @param ageMillis how long the responder's instance had been running by then
   */
  public record Outlived(String member, long ended, long ageMillis) {}

  /**
   * A time in which another member had an instance too.
   *
   * @param until its end, in epoch milliseconds on the clock of the marker's owner
   * @param millis a lower bound of its length
   */
  public record Overlap(String member, long until, long millis) {}
}
