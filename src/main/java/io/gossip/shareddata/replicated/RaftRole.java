package io.gossip.shareddata.replicated;

import io.gossip.member.Bytes;
import io.gossip.monitoring.Monitoring;
import io.gossip.node.runtime.NodeListener;
import io.gossip.shareddata.calls.ObservedCalls;
import io.vertx.core.Future;

/**
 * A node's part in Raft: it either runs Raft or refuses it. Used on the peer's event loop, whose
 * events it receives.
 */
public sealed interface RaftRole extends NodeListener permits RaftHost, RaftRefusals {
  /** Starts once the peer has joined. Fails if another node runs a copy of the data directory. */
  Future<Void> joined(String id);

  /** Adds what other nodes must know about this role to the node's description. */
  Bytes describe(Bytes description);

  /** Starts to report figures and problems. Returns an action that withdraws the reports. */
  Runnable report(ObservedCalls calls, Monitoring monitoring);

  /** Stops the replica and releases the data directory, if there are any. May be called again. */
  Future<Void> close();
}
