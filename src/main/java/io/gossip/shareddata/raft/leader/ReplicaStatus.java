package io.gossip.shareddata.raft.leader;

import java.util.OptionalLong;

/**
 * A voter or learner as the reporting node sees it.
 *
 * @param node the ID of its node
 * @param lag committed log entries that it has not acknowledged; known only on the leader
 */
public record ReplicaStatus(String node, boolean voter, State state, OptionalLong lag) {
  /** Only the leader can tell {@link #CATCHING_UP} from {@link #UNRESPONSIVE}. */
  public enum State {
    ONLINE,
    CATCHING_UP,
    /** Shutting down and handing over its role. */
    LEAVING,
    /** Does not respond to the leader, but has not been declared failed. */
    UNRESPONSIVE,
    UNREACHABLE
  }
}
