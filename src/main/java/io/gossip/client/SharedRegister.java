package io.gossip.client;

import io.gossip.bus.FailureCode;
import io.gossip.bus.StateJson;
import io.gossip.core.crdt.LastWriteRegister;
import io.gossip.core.crdt.ValueType;
import io.gossip.member.StateEntry;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.json.EncodeException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A register that any peer can write, and that outlives its writers. The last write wins, as
 * ordered by a hybrid logical clock. Concurrent writes that lost are available from {@link
 * Register#losers}. The changes of one peer are applied in order, from any number of verticle
 * instances.
 */
public final class SharedRegister {
  private final SharedKey<LastWriteRegister> shared;

  SharedRegister(GossipClient client, BusState state, SharedKeyWrites writes, String name) {
    shared = new SharedKey<>(client, state, writes, ValueType.REGISTER, name);
  }

  /** Sets the value, superseding all writes that this peer has seen. {@code null} deletes it. */
  public Future<Void> set(Object value) {
    return shared.change(
        (register, peer, run) -> register.set(peer, json(value), System.currentTimeMillis()));
  }

  private static String json(Object value) {
    try {
      return StateJson.bytes(value).text();
    } catch (EncodeException e) {
      throw FailureCode.BAD_REQUEST.failure("value must be valid JSON: " + e.getMessage());
    }
  }

  /** Returns the register as currently known to this peer. */
  public Future<Register> get() {
    return shared.read().map(Register::new);
  }

  /**
   * Registers a handler that receives the current register, and is called again after each change
   * by any peer. {@link Register#value} returns the winning value.
   */
  public Registration onChange(Handler<Register> handler) {
    return shared.onChange(Register::new, handler);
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
    String start = ValueType.REGISTER.key("");
    long now = System.currentTimeMillis();
    Map<String, Register> all = new TreeMap<>();
    entries.stream()
        .filter(entry -> entry.key().startsWith(start + prefix))
        .collect(Collectors.groupingBy(StateEntry::key))
        .forEach(
            (key, parts) ->
                all.put(
                    key.substring(start.length()),
                    new Register(ValueType.REGISTER.read(key, parts, now).value())));
    return all;
  }
}
