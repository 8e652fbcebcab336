package io.gossip.shareddata.raft.leader;

import io.gossip.member.internal.Newest;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.Operation;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Delays the eviction of a process that may still rely on a lock. A process can renew its lease
 * just before it is declared failed, or before the leader stops waiting for its description. An
 * immediate eviction would then start a second instance of its singleton.
 */
final class LockLeases {
  /** How long a holder relies on a confirmation of its lock, as the leader election does. */
  static final long LEASE_MILLIS = 3_000;

  private final Host host;
  private final NodeTracker nodeTracker;
  private final Map<String, Long> ends = Newest.added(Presence.MAX_ABSENT);
  private @Nullable Group group;
  private long term;
  private long inheritedUntil = Long.MIN_VALUE;

  LockLeases(Host host, NodeTracker nodeTracker) {
    this.host = host;
    this.nodeTracker = nodeTracker;
  }

  /** Notes the term in which this node leads. Call it before any eviction. */
  void leads(GroupView view) {
    if (view.term() != term || !view.group().equals(group)) {
      group = view.group();
      term = view.term();
      inheritedUntil = host.now() + LEASE_MILLIS;
    }
  }

  /** Whether a lease that the previous leader has confirmed may still run. */
  boolean inherited() {
    return host.now() < inheritedUntil;
  }

  /** Records a request. Returns false if serving it could give an absent process a lease. */
  boolean admit(Operation operation) {
    if (operation.kind() != Operation.Kind.LOCK && operation.kind() != Operation.Kind.HOLDER) {
      return true;
    }
    String run = operation.caller().node();
    if (nodeTracker.callerMayStillRun(run)) {
      return false;
    }
    ends.put(run, host.now() + LEASE_MILLIS);
    return true;
  }

  /** Whether an absent process keeps its locks for now. One that crashed or left never does. */
  boolean protects(String run) {
    return (inherited() || host.now() < ends.getOrDefault(run, Long.MIN_VALUE))
        && nodeTracker.callerMayStillRun(run);
  }
}
