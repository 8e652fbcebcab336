package io.gossip.services.keyed;

/**
 * What a member publishes in shared state while it takes part in serving.
 *
 * @param activeKeys its number of instances, up to five seconds ago
 */
public record Announcement(Status status, boolean exclusive, int activeKeys) {
  /** The prefix of a service's state key, which is also the name of its endpoint. */
  public static final String PREFIX = "keyed.";
}
