package io.gossip.bus.internal;

import io.gossip.bus.StateList;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import java.util.Map;
import java.util.TreeMap;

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

  /** Returns the entries that match this request. */
  public StateList select(StateList all) {
    Map<String, StateVersion> owners = new TreeMap<>(all.peers());
    owners.keySet().removeIf(owner -> !isAbout(owner));
    return new StateList(owners, all.entries().stream().filter(this::isAbout).toList());
  }
}
