package io.gossip.bus;

import io.gossip.member.StateEntry;

/**
 * The body of {@code gossip.state.list}: {@code {"peer"?,"key"?}}.
 *
 * @param peer the only owner to list; empty for all
 * @param key the only key to list; empty for all
 */
public record StateListRequest(String peer, String key) {
  boolean isAbout(String owner) {
    return peer.isEmpty() || peer.equals(owner);
  }

  boolean isAbout(StateEntry entry) {
    return isAbout(entry.peer()) && (key.isEmpty() || key.equals(entry.key()));
  }
}
