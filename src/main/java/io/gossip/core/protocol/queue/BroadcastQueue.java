package io.gossip.core.protocol.queue;

import io.gossip.core.message.Encoded;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Messages that wait to be gossiped. The least often sent come first, and among those the largest
 * (memberlist §12). A new message replaces the previous one with the same key.
 */
public final class BroadcastQueue {
  /** A queue that has exceeded this size releases its hash table when it becomes empty. */
  private static final int LARGE = 256;

  private Map<String, Item> byKey = new HashMap<>();
  private int peakSize;

  /** Indexed by the number of transmissions. */
  private final List<Tier> tiers = new ArrayList<>();

  private long lastId;

  public void add(String key, Encoded message) {
    Item item = new Item(++lastId, key, message);
    Item old = byKey.put(key, item);
    if (old != null) {
      tier(old.transmits).remove(old);
    }
    peakSize = Math.max(peakSize, byKey.size());
    tier(0).add(item);
  }

  /** Counts additional transmissions of a message, if it is still queued. */
  @SuppressWarnings("ReferenceEquality") // An equal message that was queued again starts at zero.
  public void sent(String key, Encoded message, int times, int limit) {
    Item item = byKey.get(key);
    if (item != null && item.message == message) {
      tier(item.transmits).remove(item);
      requeue(item, times, limit);
    }
  }

  public void remove(String key) {
    Item old = byKey.remove(key);
    if (old != null) {
      tier(old.transmits).remove(old);
    }
  }

  /** Drops the smallest of the messages that have been sent most often. */
  public void forgetMostSent() {
    for (int i = tiers.size() - 1; i >= 0; i--) {
      Item smallest = tiers.get(i).smallest();
      if (smallest != null) {
        remove(smallest.key);
        return;
      }
    }
  }

  public void clear() {
    byKey.clear();
    tiers.clear();
    shrink();
  }

  /** Prevents a burst from leaving a large empty hash table behind. */
  private void shrink() {
    if (peakSize > LARGE && byKey.isEmpty()) {
      byKey = new HashMap<>();
      peakSize = 0;
    }
  }

  public boolean holds(String key) {
    return byKey.containsKey(key);
  }

  public int size() {
    return byKey.size();
  }

  /** The number of messages that have not been sent once. */
  public int unsent() {
    return tiers.isEmpty() ? 0 : tiers.get(0).count;
  }

  /** Whether a message is queued, and has not been sent once. */
  public boolean unsent(String key) {
    Item item = byKey.get(key);
    return item != null && item.transmits == 0;
  }

  public boolean isEmpty() {
    return byKey.isEmpty();
  }

  /**
   * Selects the messages for one packet, and counts them as sent.
   *
   * @param overhead the bytes that each message needs in addition to its size
   * @param room the free bytes in the packet
   * @param limit the number of transmissions after which a message leaves the queue
   */
  public List<Encoded> take(int overhead, int room, int limit) {
    return take(overhead, room, limit, message -> true);
  }

  /** Like {@link #take(int, int, int)}, but skips the messages that are not {@code ready}. */
  public List<Encoded> take(int overhead, int room, int limit, Predicate<Encoded> ready) {
    List<Item> picked = new ArrayList<>();
    int used = 0;
    for (Tier tier : tiers) {
      Item item = tier.largestWithin(room - used - overhead, ready);
      while (item != null) {
        tier.remove(item);
        picked.add(item);
        used += overhead + item.size;
        item = tier.largestWithin(room - used - overhead, ready);
      }
    }
    List<Encoded> messages = new ArrayList<>(picked.size());
    for (Item item : picked) {
      messages.add(item.message);
      requeue(item, 1, limit);
    }
    shrink();
    return messages;
  }

  /** Counts transmissions of an item that is in no tier, then adds it to a tier or drops it. */
  private void requeue(Item item, int times, int limit) {
    item.transmits += times;
    if (item.transmits >= limit) {
      byKey.remove(item.key);
    } else {
      tier(item.transmits).add(item);
    }
  }

  private Tier tier(int transmits) {
    while (tiers.size() <= transmits) {
      tiers.add(new Tier());
    }
    return tiers.get(transmits);
  }

  /** A queued message, linked to the others of its size in its tier. */
  private static final class Item {
    /** Increases with each new item. */
    final long id;

    final String key;
    final Encoded message;
    final int size;
    int transmits;
    @Nullable Item newer;
    @Nullable Item older;

    Item(long id, String key, Encoded message) {
      this.id = id;
      this.key = key;
      this.message = message;
      this.size = message.size();
    }
  }

  /** A doubly linked list of items of one size, ordered by age. */
  private static final class SizeClass {
    final int bytes;
    @Nullable Item newest;
    @Nullable Item oldest;

    SizeClass(int bytes) {
      this.bytes = bytes;
    }

    /** Most items belong at one of the two ends, where no search is needed. */
    void insert(Item item) {
      Item newer = null;
      if (newest != null && newest.id > item.id) {
        newer = oldest;
        while (newer != null && newer.id < item.id) {
          newer = newer.newer;
        }
      }
      Item older = newer == null ? newest : newer.older;
      link(newer, item);
      link(item, older);
    }

    void remove(Item item) {
      link(item.newer, item.older);
      item.newer = null;
      item.older = null;
    }

    /** Makes two items adjacent. {@code null} stands for an end of the list. */
    private void link(@Nullable Item newer, @Nullable Item older) {
      if (newer == null) {
        newest = older;
      } else {
        newer.older = older;
      }
      if (older == null) {
        oldest = newer;
      } else {
        older.newer = newer;
      }
    }
  }

  /** The items that have been sent equally often, ordered by size and then newest first. */
  private static final class Tier {
    /** In descending order of size. None is empty. */
    private final List<SizeClass> sizes = new ArrayList<>();

    private int count;

    void add(Item item) {
      count++;
      int at = firstWithin(item.size);
      if (at == sizes.size() || sizes.get(at).bytes != item.size) {
        sizes.add(at, new SizeClass(item.size));
      }
      sizes.get(at).insert(item);
    }

    /** Removes an item, which must be in this tier. */
    void remove(Item item) {
      count--;
      int at = firstWithin(item.size);
      SizeClass size = sizes.get(at);
      size.remove(item);
      if (size.newest == null) {
        sizes.remove(at);
      }
    }

    /** The newest of the largest items that fit and are ready. */
    @Nullable Item largestWithin(int bytes, Predicate<Encoded> ready) {
      for (int at = firstWithin(bytes); at < sizes.size(); at++) {
        for (Item item = sizes.get(at).newest; item != null; item = item.older) {
          if (ready.test(item.message)) {
            return item;
          }
        }
      }
      return null;
    }

    /** The oldest of the smallest items. */
    @Nullable Item smallest() {
      return sizes.isEmpty() ? null : sizes.get(sizes.size() - 1).oldest;
    }

    /** The index of the largest size that does not exceed {@code bytes}. */
    private int firstWithin(int bytes) {
      int low = 0;
      int high = sizes.size();
      while (low < high) {
        int middle = (low + high) >>> 1;
        if (sizes.get(middle).bytes > bytes) {
          low = middle + 1;
        } else {
          high = middle;
        }
      }
      return low;
    }
  }
}
