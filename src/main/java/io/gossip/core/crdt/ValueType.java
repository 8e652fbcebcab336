package io.gossip.core.crdt;

import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** A type of value that many members write, and the state keys that hold its parts. */
public final class ValueType<P extends Part<P>> {
  public static final ValueType<LastWriteRegister> REGISTER =
      new ValueType<>("register:", LastWriteRegister.EMPTY, LastWriteRegister::decode);

  public static final ValueType<ObservedRemoveSet> SET =
      new ValueType<>("set:", ObservedRemoveSet.EMPTY, (_, json) -> ObservedRemoveSet.decode(json));

  private final String prefix;
  private final P empty;
  private final BiFunction<String, RawJson, P> decoder;

  /**
   * A value as a reader sees it.
   *
   * @param refused the number of entries that were ignored
   */
  public record Reading<P>(P value, int refused) {}

  private ValueType(String prefix, P empty, BiFunction<String, RawJson, P> decoder) {
    this.prefix = prefix;
    this.empty = empty;
    this.decoder = decoder;
  }

  /** Returns the type of a state key; empty for an ordinary key. */
  public static Optional<ValueType<?>> of(String key) {
    if (key.startsWith(REGISTER.prefix)) {
      return Optional.of(REGISTER);
    }
    return key.startsWith(SET.prefix) ? Optional.of(SET) : Optional.empty();
  }

  /** Returns the state key of the value with this name. */
  public String key(String name) {
    return prefix + name;
  }

  P empty() {
    return empty;
  }

  /** Decodes the part of a member. The result is empty if the bytes are no part of this type. */
  Optional<P> decode(String owner, Bytes json) {
    try {
      return Optional.of(decoder.apply(owner, new RawJson(json.text())));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  /**
   * Merges the entries of a key.
   *
   * @param now the reader's clock, in epoch milliseconds
   */
  public Reading<P> read(String key, List<StateEntry> entries, long now) {
    P merged = empty;
    int refused = 0;
    for (StateEntry entry : entries) {
      if (entry.key().equals(key)) {
        Optional<P> part = decode(entry.peer(), entry.value()).filter(each -> each.plausible(now));
        refused += part.isEmpty() ? 1 : 0;
        merged = part.map(merged::merge).orElse(merged);
      }
    }
    return new Reading<>(merged, refused);
  }
}
