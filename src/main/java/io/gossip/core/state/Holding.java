package io.gossip.core.state;

import io.gossip.core.message.StateDelta.Item;
import io.gossip.core.message.StateDelta.OfOwner;
import io.gossip.core.message.StateSignature;
import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What is held of one owner's state. */
final class Holding {
  /** Since when an owner is away that is there. */
  static final long PRESENT = Long.MAX_VALUE;

  /** Keys of one owner that a message can carry, deleted ones included. */
  static final int MAX_TOLD = 2_048;

  private static final int MAX_TOMBSTONES = 1_000;

  private static final Comparator<Held> OLDEST_FIRST =
      Comparator.comparing(Held::version).thenComparing(Held::key);

  final String owner;
  private static final Held[] NONE = {};

  /** By key, and never written to: few have more than two, and most of a peer's memory is this. */
  private Held[] keys = NONE;

  /** The tombstones among the keys, oldest first; {@code null} while there is none. */
  private @Nullable NavigableSet<Held> tombstones;

  /** Only of this peer's own state. */
  private Quota.@Nullable Usage usage;

  private final Known known = new Known();
  private final long tombstoneMillis;
  private final Tally all;
  private long absentSince = PRESENT;
  private int values;
  private int bytes;
  private int clusterValues;

  /** No key was ever written later. */
  private StateVersion highest = StateVersion.ZERO;

  private int clusterBytes;

  /** Whether its owner's signature was looked at when it was taken in. */
  private boolean proven;

  /** What becomes of keys while a change is applied. */
  interface Changes {
    void set(String owner, Held held);

    void gone(String owner, Held held, long now);
  }

  Holding(String owner, long tombstoneMillis, Tally all) {
    this.owner = owner;
    this.tombstoneMillis = tombstoneMillis;
    this.all = all;
  }

  /** Counts the values from now on. */
  void countIn(Quota.Usage counts) {
    usage = counts;
  }

  Known known() {
    return known;
  }

  Held get(String key) {
    int at = place(key);
    return at < 0 ? null : keys[at];
  }

  /**
   * Where a key stands; below 0 if it does not, then one less than the place that it would have.
   */
  private int place(String key) {
    int low = 0;
    int high = keys.length - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int order = keys[middle].key().compareTo(key);
      if (order == 0) {
        return middle;
      }
      low = order < 0 ? middle + 1 : low;
      high = order < 0 ? high : middle - 1;
    }
    return -low - 1;
  }

  /** All keys as they are now, tombstones included. */
  List<Held> all() {
    return Arrays.asList(keys);
  }

  /** The keys that begin with a prefix, tombstones included. */
  List<Held> startingWith(String prefix) {
    int at = place(prefix);
    int from = at < 0 ? -at - 1 : at;
    int to = from;
    while (to < keys.length && keys[to].key().startsWith(prefix)) {
      to++;
    }
    return all().subList(from, to);
  }

  /** Keys that have a value. */
  int values() {
    return values;
  }

  /** Of all values and their keys. */
  int bytes() {
    return bytes;
  }

  /** The clock was set forward by so much. */
  void later(long by) {
    Held[] moved = new Held[keys.length];
    for (int i = 0; i < keys.length; i++) {
      moved[i] = keys[i].later(by);
    }
    keys = moved;
    absentSince = absentSince == PRESENT ? PRESENT : absentSince + by;
  }

  void present() {
    absentSince = PRESENT;
  }

  void absent(long since) {
    absentSince = since;
  }

  /** Since when the owner has been away, or {@link #PRESENT}. */
  long absentSince() {
    return absentSince;
  }

  /** For how long the owner has been away; 0 while it is there. */
  long absentMillis(long now) {
    return absentSince == PRESENT ? 0 : Math.max(1, now - absentSince);
  }

  void put(Held held) {
    highest = highest.max(held.version());
    Held old = store(held);
    if (old != null) {
      count(old, -1);
    }
    count(held, 1);
  }

  private void count(Held held, int times) {
    all.keys += times;
    if (held.tombstone()) {
      countTombstone(held, times);
      return;
    }
    if (usage != null) {
      usage.count(held.key(), held.size(), times);
    }
    int size = times * held.size();
    values += times;
    all.values += times;
    bytes += size;
    all.bytes += size;
    if (StateEntry.ofCluster(held.key())) {
      clusterValues += times;
      clusterBytes += size;
    }
  }

  private void countTombstone(Held tombstone, int times) {
    if (tombstones == null) {
      tombstones = new TreeSet<>(OLDEST_FIRST);
    }
    if (times > 0) {
      tombstones.add(tombstone);
    } else if (tombstones.remove(tombstone) && tombstones.isEmpty()) {
      tombstones = null;
    }
  }

  /** Returns what stood there. */
  private Held store(Held held) {
    int at = place(held.key());
    Held old = at < 0 ? null : keys[at];
    Held[] more;
    if (old != null) {
      more = keys.clone();
    } else {
      at = -at - 1;
      more = Arrays.copyOf(keys, keys.length + 1);
      System.arraycopy(keys, at, more, at + 1, keys.length - at);
    }
    more[at] = held;
    keys = more;
    return old;
  }

  Held remove(String key) {
    int at = place(key);
    Held old = null;
    if (at >= 0) {
      old = keys[at];
      Held[] fewer = Arrays.copyOf(keys, keys.length - 1);
      System.arraycopy(keys, at + 1, fewer, at, fewer.length - at);
      keys = fewer;
      count(old, -1);
    }
    return old;
  }

  /** Lets a value expire. */
  Held expire(Held held) {
    Held tombstone = expired(held);
    put(tombstone);
    return tombstone;
  }

  private Held expired(Held held) {
    return held.expired(held.endsAt() + tombstoneMillis);
  }

  /** Forgets a tombstone: from now on it cannot be told any more. */
  void forget(Held tombstone) {
    remove(tombstone.key());
    known.raiseFloor(tombstone.version());
  }

  /** The latest version of all keys but these; zero if there is none. */
  StateVersion latestBut(Set<String> without) {
    StateVersion latest = StateVersion.ZERO;
    for (Held held : keys) {
      if (!without.contains(held.key())) {
        latest = latest.max(held.version());
      }
    }
    return latest;
  }

  /**
   * Applies what the owner wrote, heard from whomever.
   *
   * @return whether any of it was news
   */
  boolean apply(long now, OfOwner change, Changes out) {
    if (!change.to().after(known.complete())) {
      return false;
    }
    final StateSignature by = signature(change, this);
    final boolean first = first(change);
    final boolean inTurn = inTurn(change);
    boolean news = false;
    Set<String> named = new HashSet<>();
    for (Item item : change.items()) {
      named.add(item.key());
      news |= take(now, Held.of(item, now, tombstoneMillis), change, out);
    }
    news |= !inTurn && drop(now, change, first, named, out);
    StateVersion floor = change.floor().after(change.to()) ? change.to() : change.floor();
    known.add(change.from(), change.to(), floor, by);
    return news || first;
  }

  private boolean first(OfOwner change) {
    return stale() && change.from().equals(StateVersion.ZERO);
  }

  /** Such a rumour replaces nothing but what it names: most of a large state stays unread. */
  private boolean inTurn(OfOwner change) {
    return !first(change) && !highest.after(change.from());
  }

  /** What it takes once a change is applied. */
  Footprint after(OfOwner change) {
    Footprint after = new Footprint();
    after.keys = keys.length - clusterValues;
    after.bytes = (long) bytes - clusterBytes;
    after.clusterValues = clusterValues;
    after.clusterBytes = clusterBytes;
    if (!change.to().after(known.complete())) {
      return after;
    }
    Set<String> named = new HashSet<>();
    for (Item item : change.items()) {
      Held old = named.add(item.key()) ? get(item.key()) : null;
      if (old == null || supersedes(item.version(), old, change)) {
        after.count(item.key(), item.value(), 1);
        without(after, old);
      }
    }
    boolean first = first(change);
    for (Held held : inTurn(change) ? NONE : keys) {
      if (replaced(held, change, first, named)) {
        without(after, held);
      }
    }
    return after;
  }

  private static void without(Footprint after, @Nullable Held gone) {
    if (gone != null) {
      after.count(gone.key(), gone.value(), -1);
    }
  }

  /**
   * A stored key of another run yields to the whole state of a present owner. It may be that of a
   * namesake in this peer's previous cluster, whose higher version would hide the value for good.
   */
  private boolean supersedes(StateVersion version, Held old, OfOwner change) {
    return version.after(old.version())
        || (old.remembered()
            && first(change)
            && change.absentMillis() == 0
            && version.generation() != old.version().generation());
  }

  private boolean take(long now, Held held, OfOwner change, Changes out) {
    Held old = get(held.key());
    if (old != null && !supersedes(held.version(), old, change)) {
      if (held.version().equals(old.version())) {
        store(old.confirmed());
        if (old.remembered() && !old.tombstone()) {
          out.set(owner, old.confirmed());
        }
      }
      return false;
    }
    put(held);
    if (!held.tombstone()) {
      out.set(owner, held);
    } else if (old != null && !old.tombstone()) {
      out.gone(owner, held, now);
    }
    return true;
  }

  /** What was written between the two versions and is not named is gone. */
  private static boolean replaced(Held held, OfOwner change, boolean first, Set<String> named) {
    boolean within = held.version().after(change.from()) && !held.version().after(change.to());
    // An owner that lost its disk and its clock may have begun below what is remembered.
    return (within || first && held.remembered()) && !named.contains(held.key());
  }

  private boolean drop(long now, OfOwner change, boolean first, Set<String> named, Changes out) {
    boolean dropped = false;
    for (Held held : all()) {
      if (replaced(held, change, first, named)) {
        remove(held.key());
        dropped = true;
        if (!held.tombstone()) {
          out.gone(owner, held, now);
        }
      }
    }
    return dropped;
  }

  /** What somebody lacks who knows the owner's state up to a version. */
  OfOwner since(long now, StateVersion theirs) {
    StateVersion from = known.floor().after(theirs) ? StateVersion.ZERO : theirs;
    List<Item> items = new ArrayList<>();
    for (Held held : keys) {
      // A tombstone is told until it is forgotten, for only then is the floor above it.
      if (held.version().after(from) && !held.remembered()) {
        boolean expired = held.over(now) && !held.tombstone();
        items.add((expired ? expired(held) : held).item(now));
      }
    }
    OfOwner change =
        new OfOwner(owner, known.floor(), from, known.complete(), absentMillis(now), items);
    StateSignature by = known.signature();
    return by.missing() ? change : change.signed(by.ofKeys(Bytes.EMPTY));
  }

  boolean proven() {
    return proven;
  }

  void proven(boolean checked) {
    proven = checked;
  }

  /** The latest version of any key, before a gap or behind it. */
  StateVersion highest() {
    return highest;
  }

  /** Whether others can be told of it: beside a gap, nobody could see that its owner signed it. */
  boolean whole() {
    return known.signature().missing() || !highest.after(known.complete());
  }

  /** Whether these are the keys that the owner has signed, as far as that can be told. */
  boolean sound() {
    StateSignature by = known.signature();
    return by.missing() || !whole() || by.keys().equals(digest());
  }

  /** Of all keys without an end. */
  Bytes digest() {
    return StateDigests.ofKeys(endless(highest).values());
  }

  /** The keys without an end that were written up to a version, by name. */
  private Map<String, Item> endless(StateVersion to) {
    Map<String, Item> endless = new TreeMap<>();
    for (Held held : keys) {
      if (!held.tombstone() && !held.ends() && !held.remembered() && !held.version().after(to)) {
        endless.put(held.key(), held.item(0));
      }
    }
    return endless;
  }

  /**
   * The signature that came with a change, with the digest that was left out.
   *
   * @param held what is held of the owner before it; {@code null} if nothing is
   */
  static StateSignature signature(OfOwner change, @Nullable Holding held) {
    StateSignature by = change.signature();
    if (by.missing()) {
      return by;
    }
    if (by.change().isEmpty()) {
      return by.ofChange(StateDigests.ofChange(change));
    }
    Map<String, Item> endless = held == null ? new TreeMap<>() : held.endless(change.from());
    for (Item item : change.items()) {
      endless.remove(item.key());
      if (!item.deleted() && item.ttlMillis() == 0) {
        endless.put(item.key(), item);
      }
    }
    return by.ofKeys(StateDigests.ofKeys(endless.values()));
  }

  /** Keys with an end that a change takes away before it. */
  List<Item> endingGone(long now, OfOwner change) {
    Map<String, Item> named = new HashMap<>();
    change.items().forEach(item -> named.put(item.key(), item));
    List<Item> gone = new ArrayList<>();
    for (Held held : keys) {
      Item item = named.get(held.key());
      StateVersion version = held.version();
      boolean replaced = item != null && item.version().after(version);
      boolean left = item == null && version.after(change.from()) && !version.after(change.to());
      if (held.ends() && !held.over(now) && !held.remembered() && (replaced || left)) {
        gone.add(held.item(now));
      }
    }
    return gone;
  }

  /** Goes on showing what it holds, as of an earlier run, until the owner's word replaces it. */
  void doubt() {
    all().stream().filter(Held::tombstone).toList().forEach(held -> remove(held.key()));
    keys = all().stream().map(Held::doubted).toArray(Held[]::new);
    highest = StateVersion.ZERO;
    known.forget();
  }

  /** How many keys somebody lacks. */
  long gap(StateVersion theirs) {
    StateVersion from = known.floor().after(theirs) ? StateVersion.ZERO : theirs;
    return all().stream().filter(held -> held.version().after(from)).count();
  }

  /** Whether nothing of it was confirmed in this run. */
  boolean stale() {
    return known.complete().equals(StateVersion.ZERO);
  }

  /** Forgets tombstones, the oldest first, until one message can tell of all that is left. */
  void trimTombstones() {
    int most = Math.max(0, Math.min(MAX_TOMBSTONES, MAX_TOLD - values));
    while (tombstones != null && tombstones.size() > most) {
      forget(tombstones.first());
    }
  }
}
