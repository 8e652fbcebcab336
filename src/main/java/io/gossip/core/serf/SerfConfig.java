package io.gossip.core.serf;

/**
 * Limits and times of Serf's layer (serf §11).
 *
 * @param eventBytes longest user event, name and payload
 * @param queryBytes longest query and longest answer, encoded
 * @param gossipMillis of the protocol, from which query times follow
 * @param replayEvents whether the application is told of events from before this peer joined
 */
public record SerfConfig(int eventBytes, int queryBytes, long gossipMillis, boolean replayEvents) {
  /** Room for a user message in a packet of 1,400 bytes beside its wrapping. */
  private static final int MAX_BYTES = 1_300;

  /**
   * Fits a packet beside the longest label and encryption. Serf's own limit, 512 by default, binds
   * only the sender: its agents take these events and gossip them on.
   */
  private static final int EVENT_BYTES = 1_024;

  private static final int QUERY_BYTES = 1_024;

  public SerfConfig {
    if (eventBytes < 1 || eventBytes > MAX_BYTES) {
      throw new IllegalArgumentException(
          "eventBytes must be between 1 and " + MAX_BYTES + ", was " + eventBytes);
    }
    if (queryBytes < 1 || queryBytes > MAX_BYTES) {
      throw new IllegalArgumentException(
          "queryBytes must be between 1 and " + MAX_BYTES + ", was " + queryBytes);
    }
  }

  /** Serf's defaults, but for longer events. */
  public static SerfConfig defaults(long gossipMillis) {
    return new SerfConfig(EVENT_BYTES, QUERY_BYTES, gossipMillis, false);
  }

  /** The same with old events, or without. */
  public SerfConfig replaying(boolean replay) {
    return new SerfConfig(eventBytes, queryBytes, gossipMillis, replay);
  }
}
