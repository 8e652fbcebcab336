package io.gossip.client;

import io.gossip.core.crdt.Part;
import io.gossip.core.crdt.ValueType;
import io.gossip.isolation.UserJson;
import io.gossip.member.Bytes;
import io.gossip.member.Member;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import java.util.function.Function;

/**
 * A value that many peers write, composed of a key of this name of each of them. Changes of one
 * peer run one after the other: each is made on what the last one left.
 */
final class SharedKey<V extends Part<V>> {
  private final GossipClient client;
  private final BusState state;
  private final SharedKeyWrites writes;
  private final ValueType<V> type;
  private final String key;
  private volatile int refused;

  /** A change of the value by this peer. */
  interface Change<V> {
    V apply(V value, String peer, String run);
  }

  SharedKey(
      GossipClient client, BusState state, SharedKeyWrites writes, ValueType<V> type, String name) {
    this.client = client;
    this.state = state;
    this.writes = writes;
    this.type = type;
    this.key = type.key(name);
  }

  /** What all peers together have written. */
  Future<V> read() {
    return writes
        .afterJoin()
        .compose(joined -> state.list(key))
        .map(
            entries -> {
              var reading = type.read(key, entries, System.currentTimeMillis());
              refused = reading.refused();
              return reading.value();
            });
  }

  /**
   * Tells what all peers together have written: first as it is now, then after each change. Reads
   * again when the peer has started anew.
   *
   * @param shown what of a value is told; an equal one is not told twice
   */
  <T> Registration onChange(Function<V, T> shown, Handler<T> handler) {
    return new SharedKeyFeed<>(client, key, () -> read().map(shown), handler).start();
  }

  /** Parts that counted for nothing at the last reading. */
  int refused() {
    return refused;
  }

  /** Writes this peer's part. */
  Future<Void> change(Change<V> change) {
    return writes.run(
        key,
        () ->
            read().compose(value -> client.members().compose(list -> write(change, value, list))));
  }

  private Future<Void> write(Change<V> change, V value, MemberList list) {
    String self = list.members().stream().filter(Member::self).findFirst().orElseThrow().name();
    Bytes part = change.apply(value, self, list.run()).encode(self);
    return state.set(key, UserJson.exactValue(part)).mapEmpty();
  }
}
