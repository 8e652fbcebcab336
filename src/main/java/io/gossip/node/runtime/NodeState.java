package io.gossip.node.runtime;

import io.gossip.bus.StateList;
import io.gossip.bus.internal.StateSetRequest;
import io.gossip.core.peer.StateCommands;
import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A node's shared state API. Thread-safe. Futures fail with {@link
 * io.gossip.member.internal.LimitExceeded} if a size limit is exceeded, and with {@link
 * IllegalStateException} if the node is not running or is asked to write after leaving the cluster.
 */
public final class NodeState {
  private final GossipNode node;

  NodeState(GossipNode node) {
    this.node = node;
  }

  /** Sets a key of this node and broadcasts the change. */
  public Future<StateEntry> set(StateSetRequest request) {
    return write(running -> running.set(request));
  }

  /**
   * Sets several keys of this node atomically, with a single version, and requests confirmation
   * from all other members. The entries have no expiry and no channel.
   *
   * @param values one or more non-empty values; UTF-8 encoded JSON, except for keys that start with
   *     {@link StateEntry#CLUSTER}, which are not published on the event bus
   */
  public Future<StateVersion> setAll(Map<String, Bytes> values) {
    Map<String, Bytes> written = Map.copyOf(values);
    return write(running -> setAll(running, written));
  }

  private static StateVersion setAll(RunningPeer running, Map<String, Bytes> values) {
    return state(running).setAll(running.now(), values, 0, "", running.effects());
  }

  /** Like {@link #setAll(Map)}, and returns the new entries. */
  Future<List<StateEntry>> setEntries(Map<String, Bytes> values) {
    return write(
        running -> {
          setAll(running, values);
          return values.keySet().stream()
              .flatMap(key -> get(running, running.name(), key).stream())
              .toList();
        });
  }

  Future<?> setOrDelete(String key, Bytes value) {
    return value.isEmpty() ? delete(key) : setAll(Map.of(key, value));
  }

  /**
   * Waits until every live member has received this node's writes up to the given version. Members
   * that join in the meantime are included. Members that fail or leave, and members without shared
   * state such as Serf agents, are ignored.
   *
   * @param version the result of {@link #setAll(Map)}, or the version of a {@link StateEntry}
   * @param millis the timeout in milliseconds, at least 1
   * @return the names of the members that did not confirm in time; empty if all confirmed
   */
  public Future<List<String>> confirmed(StateVersion version, long millis) {
    if (millis < 1) {
      throw new IllegalArgumentException("millis must be at least 1, was " + millis);
    }
    return node.call(running -> running.confirmed(version, millis));
  }

  /** See {@link StateCommands#handOver}. It never fails, because the change is in effect. */
  Future<?> handOver(String key) {
    return node.call(
            running ->
                running
                    .parts()
                    .confirmations()
                    .await(state(running).handOver(running.now(), key, running.effects())))
        .otherwiseEmpty();
  }

  /**
   * Deletes a key of this node. The result is false if the key does not exist. The key of a
   * register or set deletes that value on all members.
   */
  public Future<Boolean> delete(String key) {
    return node.get(running -> running.delete(key));
  }

  /**
   * Gets an entry of a member.
   *
   * @param owner the member's name; empty for this node
   */
  public Future<Optional<StateEntry>> get(String owner, String key) {
    return node.get(running -> get(running, owner.isEmpty() ? running.name() : owner, key));
  }

  private static Optional<StateEntry> get(RunningPeer running, String owner, String key) {
    return Optional.ofNullable(state(running).get(running.now(), owner, key))
        .map(running.parts().hostTimes()::of);
  }

  /** Returns the entries of all members for one key. */
  static List<StateEntry> all(RunningPeer running, String key) {
    return state(running).owners().keySet().stream()
        .flatMap(owner -> get(running, owner, key).stream())
        .toList();
  }

  /** Lists all entries that are visible to this node. */
  public Future<StateList> list() {
    return node.get(running -> list(running, ""));
  }

  private static StateList list(RunningPeer running, String prefix) {
    return new StateList(
        state(running).owners(),
        state(running).list(running.now(), prefix).stream()
            .map(running.parts().hostTimes()::of)
            .toList());
  }

  /** Returns the keys that begin with a prefix. */
  Future<StateSnapshot> snapshot(String prefix) {
    return node.get(running -> new StateSnapshot(list(running, prefix), running.peer().liveRuns()));
  }

  /** Runs a write, which requires that the peer has not left. */
  private <T> Future<T> write(Function<RunningPeer, T> change) {
    return node.get(
        running -> {
          running.needPresent();
          return change.apply(running);
        });
  }

  private static StateCommands state(RunningPeer running) {
    return running.peer().state();
  }
}
