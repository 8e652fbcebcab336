package io.gossip.services.keyed;

/**
 * What a member publishes in shared state while it takes part in serving.
 *
 * @param activeKeys its number of instances, up to five seconds ago
 */
public record Announcement(Status status, boolean exclusive, int activeKeys) {}
