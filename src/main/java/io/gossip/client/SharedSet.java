package io.gossip.client;

import io.gossip.core.crdt.ObservedRemoveSet;
import io.gossip.core.crdt.ValueType;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import java.util.Set;

/**
 * A set of strings that any peer can change, and that outlives its writers. If an add and a remove
 * are concurrent, the add wins. The changes of one peer are applied in order, from any number of
 * verticle instances.
 */
public final class SharedSet {
  private final SharedKey<ObservedRemoveSet> shared;

  SharedSet(GossipClient client, BusState state, SharedKeyWrites writes, String name) {
    shared = new SharedKey<>(client, state, writes, ValueType.SET, name);
  }

  public Future<Void> add(String element) {
    return shared.change((set, peer, run) -> set.add(run, element, System.currentTimeMillis()));
  }

  /**
   * Removes an element, undoing the adds that this peer has seen. Has no effect if the element is
   * absent.
   */
  public Future<Void> remove(String element) {
    return shared.change((set, peer, run) -> set.remove(element));
  }

  /** Returns the elements as currently known to this peer. */
  public Future<Set<String>> elements() {
    return shared.read().map(ObservedRemoveSet::elements);
  }

  /**
   * Registers a handler that receives the current elements, and is called again after each change
   * by any peer.
   */
  public Registration onChange(Handler<Set<String>> handler) {
    return shared.onChange(ObservedRemoveSet::elements, handler);
  }

  /**
   * Returns the number of peers whose changes were ignored in the last read, because their clocks
   * are more than five minutes ahead or their entry is not a set.
   */
  public int refused() {
    return shared.refused();
  }
}
