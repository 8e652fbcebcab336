package io.gossip.integration.cluster.raft.data;

import io.gossip.member.Bytes;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The entries of all maps, with their expiry times and total size. */
final class MapStore {
  /** Approximate heap use of an entry apart from its key and value. */
  private static final int ENTRY_OVERHEAD = 200;

  /** Keys are sorted, so that a listing can continue from its last key on any replica. */
  private static final NavigableMap<Bytes, Entry> EMPTY =
      Collections.unmodifiableNavigableMap(new TreeMap<>(MapStore::compare));

  /** An entry. {@code expiresAt} is {@link Long#MAX_VALUE} if it has no TTL. */
  record Entry(String map, Bytes key, Bytes value, long expiresAt) {}

  private final NavigableMap<String, NavigableMap<Bytes, Entry>> maps = new TreeMap<>();
  private final NavigableSet<Entry> expiring =
      new TreeSet<>(
          Comparator.comparingLong(Entry::expiresAt)
              .thenComparing(Entry::map)
              .thenComparing(Entry::key, MapStore::compare));
  private final Map<String, Long> bytesByMap = new HashMap<>();
  private long bytes;

  private static int compare(Bytes a, Bytes b) {
    int order = Integer.compare(a.length(), b.length());
    for (int i = 0; order == 0 && i < a.length(); i++) {
      order = Integer.compare(a.at(i), b.at(i));
    }
    return order;
  }

  static long size(Bytes key, @Nullable Bytes value) {
    return value == null ? 0 : (long) ENTRY_OVERHEAD + key.length() + value.length();
  }

  long bytes() {
    return bytes;
  }

  Stream<Inventory.MapSize> sizes() {
    return bytesByMap.entrySet().stream()
        .map(
            each ->
                new Inventory.MapSize(each.getKey(), map(each.getKey()).size(), each.getValue()));
  }

  /** The entries of one map, for reading. */
  NavigableMap<Bytes, Entry> map(String name) {
    return maps.getOrDefault(name, EMPTY);
  }

  void forEach(Consumer<Entry> action) {
    maps.values().forEach(map -> map.values().forEach(action));
  }

  void put(String name, Bytes key, Bytes value, long expiresAt) {
    remove(name, key);
    NavigableMap<Bytes, Entry> map =
        maps.computeIfAbsent(name, first -> new TreeMap<>(MapStore::compare));
    // All entries of a map share one instance of its name.
    Entry entry = new Entry(Objects.requireNonNull(maps.ceilingKey(name)), key, value, expiresAt);
    map.put(key, entry);
    account(entry.map, size(key, value));
    if (expiresAt != Long.MAX_VALUE) {
      expiring.add(entry);
    }
  }

  void remove(String name, Bytes key) {
    Map<Bytes, Entry> map = maps.get(name);
    if (map != null) {
      removed(map.remove(key));
      if (map.isEmpty()) {
        maps.remove(name);
      }
    }
  }

  private void removed(@Nullable Entry entry) {
    if (entry != null) {
      account(entry.map, -size(entry.key, entry.value));
      expiring.remove(entry);
    }
  }

  private void account(String name, long change) {
    bytes += change;
    bytesByMap.merge(name, change, (before, added) -> before + added == 0 ? null : before + added);
  }

  void clear(String name) {
    map(name).values().forEach(this::removed);
    maps.remove(name);
  }

  long nextExpiry() {
    return expiring.isEmpty() ? Long.MAX_VALUE : expiring.first().expiresAt;
  }

  void expire(long now) {
    while (nextExpiry() <= now) {
      remove(expiring.first().map, expiring.first().key);
    }
  }
}
