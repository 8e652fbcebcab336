package io.gossip.shareddata.raft.data;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.model.HeapSize;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.sessions.format.StoredSession;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The entries of all maps, with their expiry times and total size. */
final class MapStore {
  /** The tree node, the entry, and its record in the latest snapshot. */
  private static final int ENTRY_OVERHEAD = 140;

  /** The tree node in {@link #expiring}. */
  private static final int EXPIRY_OVERHEAD = 40;

  /** A {@link NamedMap} with its tree, and its node in {@link #maps}. */
  private static final int MAP_OVERHEAD = 150;

  /** Keys are sorted, so that a listing can continue from its last key on any replica. */
  private static final NavigableMap<Bytes, Entry> EMPTY =
      Collections.unmodifiableNavigableMap(new TreeMap<>(MapStore::compare));

  private static final Comparator<Entry> BY_EXPIRY =
      Comparator.comparingLong(Entry::expiresAt)
          .thenComparing(Entry::map)
          .thenComparing(Entry::key, MapStore::compare);

  /** An entry. {@code expiresAt} is {@link Long#MAX_VALUE} if it has no TTL. */
  static final class Entry {
    private final String map;
    private final Bytes key;
    private final long expiresAt;
    private Bytes value;

    private Entry(String map, Bytes key, Bytes value, long expiresAt) {
      this.map = map;
      this.key = key;
      this.value = value;
      this.expiresAt = expiresAt;
    }

    String map() {
      return map;
    }

    Bytes key() {
      return key;
    }

    Bytes value() {
      return value;
    }

    long expiresAt() {
      return expiresAt;
    }
  }

  /** A map with at least one entry. Its entries share one instance of its name. */
  private static final class NamedMap {
    final String name;
    final NavigableMap<Bytes, Entry> entries = new TreeMap<>(MapStore::compare);
    long bytes; // Returns to 0 when the map is removed.

    NamedMap(String name) {
      this.name = name;
    }
  }

  private final Map<String, NamedMap> maps = new TreeMap<>();

  /** Exactly the entries that have a TTL. */
  private final NavigableSet<Entry> expiring = new TreeSet<>(BY_EXPIRY);

  /** The sessions whose cookie has not come back. */
  private final NavigableSet<Entry> unconfirmed = new TreeSet<>(BY_EXPIRY);

  private long unconfirmedBytes;
  private long bytes;
  private long entries;

  private static int compare(Bytes a, Bytes b) {
    return a.length() == b.length() ? Bytes.compare(a, b) : Integer.compare(a.length(), b.length());
  }

  private static long size(Bytes key, Bytes value, boolean expires) {
    return ENTRY_OVERHEAD + HeapSize.of(key) + HeapSize.of(value) + (expires ? EXPIRY_OVERHEAD : 0);
  }

  private static long size(Entry entry) {
    return size(entry.key, entry.value, entry.expiresAt != Long.MAX_VALUE);
  }

  private static long size(String map) {
    return MAP_OVERHEAD + HeapSize.of(map);
  }

  /** The most that a write can add: its entry, in a new map. */
  static long maxGrowth(Operation write) {
    return size(write.name()) + size(write.key(), write.value(), write.ttlMillis() > 0);
  }

  /**
   * What a write adds in place of the old entry. Setting a TTL on an existing entry counts as
   * nothing, because it is a way to free space.
   */
  long growth(Operation write, @Nullable Entry old) {
    if (old != null) {
      return HeapSize.of(write.value()) - HeapSize.of(old.value);
    }
    return maxGrowth(write) - (maps.containsKey(write.name()) ? size(write.name()) : 0);
  }

  /** The number of entries in all maps. */
  long entries() {
    return entries;
  }

  long bytes() {
    return bytes;
  }

  long bytes(String name) {
    NamedMap map = maps.get(name);
    return map == null ? 0 : map.bytes;
  }

  long unconfirmedBytes() {
    return unconfirmedBytes;
  }

  /**
   * The keys of the oldest unconfirmed sessions, without which the others fit into the room.
   *
   * @param most the limit of their number
   */
  List<Bytes> unconfirmedBeyond(long room, int most) {
    List<Bytes> keys = new ArrayList<>();
    long left = unconfirmedBytes;
    for (Entry entry : unconfirmed) {
      if (left <= room || keys.size() == most) {
        break;
      }
      keys.add(entry.key);
      left -= size(entry);
    }
    return keys;
  }

  private static boolean isUnconfirmed(Entry entry) {
    return entry.map.equals(StoredSession.MAP) && StoredSession.isUnconfirmed(entry.value);
  }

  Stream<Inventory.MapSize> sizes() {
    return maps.values().stream()
        .map(map -> new Inventory.MapSize(map.name, map.entries.size(), map.bytes));
  }

  /** The entries of one map, for reading. */
  NavigableMap<Bytes, Entry> map(String name) {
    NamedMap map = maps.get(name);
    return map == null ? EMPTY : map.entries;
  }

  void forEach(Consumer<Entry> action) {
    maps.values().forEach(map -> map.entries.values().forEach(action));
  }

  void put(String name, Bytes key, Bytes value, long expiresAt) {
    NamedMap map = maps.computeIfAbsent(name, NamedMap::new);
    if (map.entries.isEmpty()) {
      account(map, size(name));
    }
    Entry entry =
        map.entries.compute(
            key,
            (same, old) -> {
              removed(map, old);
              // The tree keeps the old key, and a second copy would not be counted.
              return new Entry(map.name, old == null ? key : old.key, value, expiresAt);
            });
    account(map, size(entry));
    entries++;
    if (expiresAt != Long.MAX_VALUE) {
      expiring.add(entry);
    }
    if (isUnconfirmed(entry)) {
      unconfirmed.add(entry);
      unconfirmedBytes += size(entry);
    }
  }

  /** Adds 1 to the number in the last eight bytes of a value, without searching any tree. */
  void count(Entry entry) {
    ByteBuffer value = ByteBuffer.wrap(entry.value.toArray());
    int at = value.capacity() - Long.BYTES;
    entry.value = Bytes.wrap(value.putLong(at, value.getLong(at) + 1).array());
  }

  void remove(String name, Bytes key) {
    NamedMap map = maps.get(name);
    if (map != null) {
      removed(map, map.entries.remove(key));
      if (map.entries.isEmpty()) {
        clear(name);
      }
    }
  }

  private void removed(NamedMap map, @Nullable Entry entry) {
    if (entry != null) {
      account(map, -size(entry));
      entries--;
      if (isUnconfirmed(entry) && unconfirmed.remove(entry)) {
        unconfirmedBytes -= size(entry);
      }
      if (entry.expiresAt != Long.MAX_VALUE) {
        boolean listed = expiring.remove(entry);
        assert listed : "an entry of " + map.name + " would never have expired";
      }
    }
  }

  private void account(NamedMap map, long change) {
    bytes += change;
    map.bytes += change;
  }

  void clear(String name) {
    NamedMap map = maps.remove(name);
    if (map != null) {
      map.entries.values().forEach(entry -> removed(map, entry));
      account(map, -size(name));
      assert map.bytes == 0 : map.bytes;
    }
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
