package io.gossip.node.runtime;

import io.gossip.bus.StateList;
import io.gossip.bus.internal.TransientKeys;
import io.gossip.core.message.Run;
import io.gossip.core.peer.Peer;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * The shared state and the live members at one moment.
 *
 * @param liveRuns the last known run of each alive or suspect member
 */
@NullMarked
record StateSnapshot(StateList state, Map<String, Run> liveRuns) {
  /** Returns the state of the live members. This parses the values, but can run on any thread. */
  StateList live() {
    Map<String, StateVersion> owners = new TreeMap<>(state.peers());
    owners.keySet().retainAll(liveRuns.keySet());
    return new StateList(owners, state.entries().stream().filter(this::isLive).toList());
  }

  private boolean isLive(StateEntry entry) {
    Run current = liveRuns.get(entry.peer());
    return current != null && isLive(entry, current);
  }

  /** Whether the entry of a live member counts for that member's current run. */
  static boolean isLive(StateEntry entry, Run current) {
    if (entry.stale() && TransientKeys.of(entry.peer(), List.of(entry)).contains(entry.key())) {
      return false; // Its owner may have deleted it while this peer was down.
    }
    return !current.known()
        || TransientKeys.run(entry).map(run -> Peer.runId(run) == current.id()).orElse(true);
  }
}
