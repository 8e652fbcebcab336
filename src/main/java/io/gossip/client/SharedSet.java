package io.gossip.client;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import java.util.Set;

/**
 * A set of strings that any peer can change, stored as one state key per writer. If an add and a
 * remove are concurrent, the add wins. The changes of one peer are applied in order, from any
 * number of verticle instances.
 */
public final class SharedSet {
  private final SharedKey<ObservedRemoveSet> shared;

  SharedSet(GossipClient client, BusState state, SharedKeyWrites writes, String name) {
    shared =
        new SharedKey<>(
            client,
            state,
            writes,
            "set:" + name,
            (peer, json) -> ObservedRemoveSet.ofJson(json, System.currentTimeMillis()),
            ObservedRemoveSet::merge,
            ObservedRemoveSet.EMPTY);
  }

  public Future<Void> add(String element) {
    return shared.change(
        (self, all) -> all.add(self, element, System.currentTimeMillis()).compacted().toJson());
  }

  /**
   * Removes an element, undoing the adds that this peer has seen. Has no effect if the element is
   * absent.
   */
  public Future<Void> remove(String element) {
    return shared.change((self, all) -> all.remove(element).compacted().toJson());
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
