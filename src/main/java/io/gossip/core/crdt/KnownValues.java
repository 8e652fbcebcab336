package io.gossip.core.crdt;

import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The registers and sets that a peer knows, by state key. */
public final class KnownValues {
  /** Deleted values beyond this number are forgotten, or their names would fill the quota. */
  private static final int MAX_DELETED = 128;

  private final String self;
  private final Map<String, KnownValue<?>> values = new TreeMap<>();

  public KnownValues(String self) {
    this.self = self;
  }

  /** Records a change of an entry, and returns whether its key is that of a register or set. */
  public boolean update(long now, StateEntry entry) {
    Optional<KnownValue<?>> value = getOrCreate(entry.key());
    value.ifPresent(known -> known.update(now, entry));
    return value.isPresent();
  }

  /** Like {@link #update}, for a key that an earlier run of this peer has written. */
  public boolean inherit(long now, String key, Bytes json) {
    Optional<KnownValue<?>> value = getOrCreate(key);
    value.ifPresent(known -> known.inherit(now, json));
    return value.isPresent();
  }

  private Optional<KnownValue<?>> getOrCreate(String key) {
    return ValueType.of(key)
        .map(type -> values.computeIfAbsent(key, _ -> new KnownValue<>(type, self)));
  }

  public Optional<KnownValue<?>> get(String key) {
    return Optional.ofNullable(values.get(key));
  }

  public Map<String, KnownValue<?>> all() {
    return Collections.unmodifiableMap(values);
  }

  /** Forgets a value of which nothing is left. */
  public void removeIfEmpty(String key) {
    values.computeIfPresent(key, (_, value) -> value.isEmpty() ? null : value);
  }

  /** Returns the keys of the deleted values that nobody has to keep, which are the oldest. */
  public Set<String> obsolete() {
    if (values.size() <= MAX_DELETED) {
      return Set.of();
    }
    Comparator<Map.Entry<String, KnownValue<?>>> byTime =
        Comparator.comparingLong(value -> value.getValue().latestMillis());
    return values.entrySet().stream()
        .filter(value -> value.getValue().onlyDeletions())
        .sorted(byTime.reversed())
        .skip(MAX_DELETED)
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }
}
