package io.gossip.client;

import io.gossip.bus.StateJson;
import io.gossip.member.StateEntry;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A register that any peer can write, stored as one state key per writer. The last write wins, as
 * ordered by a hybrid logical clock. Concurrent writes that lost are available from {@link
 * Register#losers}. The changes of one peer are applied in order, from any number of verticle
 * instances.
 */
public final class SharedRegister {
  static final String KEY = "register:";

  private final SharedKey<Register> shared;

  SharedRegister(GossipClient client, BusState state, SharedKeyWrites writes, String name) {
    shared =
        new SharedKey<>(
            client,
            state,
            writes,
            KEY + name,
            (peer, json) -> Register.of(Register.decode(peer, json, System.currentTimeMillis())),
            Register::merge,
            Register.EMPTY);
  }

  /** Sets the value, superseding all writes that this peer has seen. */
  public Future<Void> set(Object value) {
    return shared.change(
        (self, all) -> Register.encode(all.next(self, value, System.currentTimeMillis())));
  }

  /** Returns the register as currently known to this peer. */
  public Future<Register> get() {
    return shared.read();
  }

  /**
   * Registers a handler that receives the current register, and is called again after each change
   * by any peer. {@link Register#value} returns the winning value.
   */
  public Registration onChange(Handler<Register> handler) {
    return shared.onChange(Function.identity(), handler);
  }

  /**
   * Returns the number of peers whose writes were ignored in the last read, because their clocks
   * are more than five minutes ahead or their entry is not a register.
   */
  public int refused() {
    return shared.refused();
  }

  /** All registers whose names begin with a prefix. */
  static Map<String, Register> all(String prefix, List<StateEntry> entries) {
    Map<String, Register> all = new TreeMap<>();
    for (StateEntry entry : entries) {
      if (entry.key().startsWith(KEY + prefix)
          && StateJson.value(entry.value()) instanceof JsonObject json) {
        String name = entry.key().substring(KEY.length());
        all.merge(name, part(entry.peer(), json), Register::merge);
      }
    }
    return all;
  }

  private static Register part(String peer, JsonObject json) {
    try {
      return Register.of(Register.decode(peer, json, System.currentTimeMillis()));
    } catch (RuntimeException e) {
      return Register.EMPTY; // another application's, a hostile one, or of a broken clock
    }
  }
}
