package io.gossip.services.calls;

/** A period in which a member had no contact with its cluster, in monotonic milliseconds. */
public record Absence(long since, long until) {
  /** What was observed during an absence is outdated this long after it at the latest. */
  public static final long CATCH_UP_MILLIS = 10_000;

  static final Absence NONE = new Absence(Long.MIN_VALUE / 2, Long.MIN_VALUE / 2);
}
