package io.gossip.node;

import io.gossip.bus.StateList;
import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The state that a node shares with its group; from any thread. A future fails with {@link
 * io.gossip.member.LimitExceeded} if something is too large, and with {@link IllegalStateException}
 * if the node does not run, or shall write after it has left.
 */
public final class NodeState {
  private final GossipNode node;

  NodeState(GossipNode node) {
    this.node = node;
  }

  /**
   * Writes a key of this node and tells the group.
   *
   * @param value JSON in UTF-8
   * @param ttlMillis it lives; 0 for ever
   * @param channel whose members alone are shown it; empty for all
   */
  public Future<StateEntry> set(String key, Bytes value, long ttlMillis, String channel) {
    return node.call(
        peer -> Future.succeededFuture(peer.state().set(key, value, ttlMillis, channel)));
  }

  /**
   * Writes several keys of this node as one change with one version, for all and for ever: nobody
   * ever shows a part of it. All others are asked to confirm it.
   *
   * @param values at least one, and none of them empty; JSON in UTF-8 but for keys that begin with
   *     {@link StateEntry#CLUSTER}, which the event bus is not told of
   */
  public Future<StateChange> setAll(Map<String, Bytes> values) {
    return setAll(values, 0, "");
  }

  /**
   * The same.
   *
   * @param ttlMillis they live; 0 for ever
   * @param channel whose members alone are shown them; empty for all
   */
  public Future<StateChange> setAll(Map<String, Bytes> values, long ttlMillis, String channel) {
    Map<String, Bytes> written = Map.copyOf(values);
    return node.call(
        peer ->
            Future.succeededFuture(
                new StateChange(this, peer.state().setAll(written, ttlMillis, channel))));
  }

  /**
   * Waits until every member that is present holds all that this node has written, up to a version.
   * Members that hold no state, such as Serf agents, do not count; nor does who fails or leaves
   * meanwhile, while who joins does.
   *
   * @param version of a {@link StateChange} or a {@link StateEntry}
   * @param millis to wait at most, 1 or more
   * @return the names of the members that have not confirmed it in time; empty if all hold it
   */
  public Future<List<String>> confirmed(StateVersion version, long millis) {
    if (millis < 1) {
      throw new IllegalArgumentException("millis must be at least 1, was " + millis);
    }
    return node.call(peer -> peer.state().confirmed(version, millis));
  }

  /** Deletes a key of this node; false if there is none. */
  public Future<Boolean> delete(String key) {
    return node.call(peer -> Future.succeededFuture(peer.state().delete(key)));
  }

  /**
   * A key of a member.
   *
   * @param owner empty for this node itself
   */
  public Future<Optional<StateEntry>> get(String owner, String key) {
    return node.call(peer -> Future.succeededFuture(peer.state().get(owner, key)));
  }

  /** All keys that are shown here. */
  public Future<StateList> list() {
    return node.call(peer -> Future.succeededFuture(peer.state().list()));
  }
}
