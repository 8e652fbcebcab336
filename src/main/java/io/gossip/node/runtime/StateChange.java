package io.gossip.node.runtime;

import io.gossip.member.StateVersion;
import io.vertx.core.Future;
import java.util.List;

/** An atomic write to a node's shared state. */
public final class StateChange {
  private static final long PATIENCE_MILLIS = 5_000;

  private final NodeState state;
  private final StateVersion version;

  StateChange(NodeState state, StateVersion version) {
    this.state = state;
    this.version = version;
  }

  /** Returns the version of all keys in this change. */
  public StateVersion version() {
    return version;
  }

  /** Calls {@link #everywhere(long)} with a timeout of five seconds. */
  public Future<List<String>> everywhere() {
    return everywhere(PATIENCE_MILLIS);
  }

  /**
   * Waits until every live member has received this change. See {@link NodeState#confirmed}.
   *
   * @return the names of the members that did not confirm in time; empty if all confirmed
   */
  public Future<List<String>> everywhere(long millis) {
    return state.confirmed(version, millis);
  }
}
