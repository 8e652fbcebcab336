package io.gossip.core.serf;

import io.gossip.core.message.serf.EventId;
import io.gossip.core.message.serf.SerfPushPull.Event;
import io.gossip.core.protocol.Hash64;
import io.gossip.member.Bytes;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The recent user events, for deduplication and repair. The <i>window</i> is Serf's: the last 512
 * Lamport times. A burst passes through it in milliseconds, so the <i>history</i> keeps the events
 * that have left it for some seconds. Events below the <i>floor</i> are forgotten, and can no
 * longer be told from duplicates.
 */
final class EventBuffer {
  static final int WINDOW = 512;

  /** Keeps a push/pull below memberlist's limit. */
  private static final int MAX_WINDOW_BYTES = 8 << 20;

  private static final int MAX_BYTES = 16 << 20;

  /** The estimated heap usage of an event, besides its name and payload. */
  private static final int EVENT_OVERHEAD = 200;

  private static final long HISTORY_MILLIS = 20_000;

  /** The shortest history in which a few rounds of repair can still take place. */
  private static final long MIN_HISTORY_MILLIS = 5_000;

  /** Leaves room for the events that are on their way when the senders begin to wait. */
  private static final int CONGESTED_BYTES = 12 << 20;

  /** The precision with which the buffer knows when the clock reached a time. */
  private static final long STEP_MILLIS = 250;

  /**
   * Identifies an event. Serf treats events with the same time, name and payload as one.
   *
   * @param hash covers the time, the name and the payload
   * @param sender tells equal events apart; 0 for an event without an ID
   */
  record Key(long time, long hash, long sender) implements Comparable<Key> {
    private static final Comparator<Key> ORDER =
        Comparator.comparingLong(Key::time)
            .thenComparingLong(Key::hash)
            .thenComparing(Key::sender, Long::compareUnsigned);

    static Key of(long time, String name, Bytes payload, EventId id) {
      long hash = new Hash64().add(time).add(name).add(payload).value();
      return new Key(time, hash, SenderNumbers.sender(id));
    }

    static Key firstOf(long time) {
      return new Key(time, Long.MIN_VALUE, 0);
    }

    /** The key of a copy without an ID, which precedes those of all equal events. */
    Key anonymous() {
      return new Key(time, hash, 0);
    }

    @Override
    public int compareTo(Key other) {
      return ORDER.compare(this, other);
    }
  }

  /** An event, and what this peer knows of it. */
  static final class Entry {
    Key key;
    EventId id;
    final String name;
    final Bytes payload;

    /** When it was sent, as far as this peer knows. */
    long sentAt = Event.UNKNOWN_AGE;

    boolean delivered;

    /** Whether an agent held it when this peer joined. It may still be gossiped for a moment. */
    boolean beforeJoin;

    private Entry(Key key, EventId id, String name, Bytes payload) {
      this.key = key;
      this.id = id;
      this.name = name;
      this.payload = payload;
    }

    int size() {
      return name.length() + payload.length() + EVENT_OVERHEAD;
    }

    Event withAge(long now) {
      long age = sentAt == Event.UNKNOWN_AGE ? Event.UNKNOWN_AGE : Math.max(0, now - sentAt);
      return new Event(name, payload, age, id);
    }
  }

  /** The Lamport time, and the bytes added so far, at an instant when the clock moved on. */
  private record Step(long at, long from, long added) {}

  private final MissedEvents missed;
  private final NavigableMap<Key, Entry> events = new TreeMap<>();
  private Deque<Step> steps = new ArrayDeque<>();
  private long clockTime = 1;
  private long floor;
  private long bytes;
  private long added;
  private long windowBytes;
  private long digest;

  EventBuffer(MissedEvents missed) {
    this.missed = missed;
  }

  /** Moves the window to the clock's next time, and forgets the history that has expired. */
  void advance(long now, long time) {
    if (time > clockTime) {
      if (steps.isEmpty() || now - steps.getLast().at() >= STEP_MILLIS) {
        steps.add(new Step(now, clockTime, added));
      }
      long before = windowStart();
      clockTime = time;
      for (Entry entry : between(before, windowStart())) {
        windowBytes -= entry.size();
        digest -= entry.key.hash() + entry.key.sender();
        missed.outsideWindow(entry.key.time(), entry.id);
      }
    }
    while (!steps.isEmpty() && now - steps.getFirst().at() > HISTORY_MILLIS) {
      steps.removeFirst();
    }
    raiseFloor(steps.isEmpty() ? clockTime : steps.getFirst().from());
  }

  /** Keeps only the window. */
  void forgetHistory() {
    raiseFloor(clockTime);
  }

  private void raiseFloor(long wanted) {
    long next = Math.min(wanted, windowStart());
    if (next <= floor) {
      return;
    }
    floor = next;
    Iterator<Entry> forgotten = events.headMap(Key.firstOf(floor)).values().iterator();
    while (forgotten.hasNext()) {
      Entry entry = forgotten.next();
      forgotten.remove();
      bytes -= entry.size();
      missed.forgotten(entry.key, entry.id);
    }
    missed.passed(floor);
  }

  /**
   * Adds an event unless it is known. The buffer must have advanced past its time. A copy without
   * an ID may be any equal event, so it matches each of them, and the first copy with an ID takes
   * over its entry.
   *
   * @return {@code null} if it is below the floor, or the window is full
   */
  @Nullable Entry add(long time, String name, Bytes payload, EventId id) {
    Key key = Key.of(time, name, payload, id);
    if (time < windowStart()) {
      missed.outsideWindow(time, id);
    }
    if (time < floor) {
      missed.late(key);
      return null;
    }
    Map.Entry<Key, Entry> first = events.ceilingEntry(key.anonymous());
    if (first != null && first.getKey().anonymous().equals(key.anonymous())) {
      Entry known = id.missing() ? first.getValue() : events.get(key);
      if (known != null) {
        return known;
      }
      if (first.getValue().id.missing()) {
        return identify(first.getValue(), key, id);
      }
    }
    return insert(new Entry(key, id, name, payload));
  }

  private Entry identify(Entry entry, Key key, EventId id) {
    events.remove(entry.key);
    entry.key = key;
    entry.id = id;
    events.put(key, entry);
    digest += key.time() >= windowStart() ? key.sender() : 0;
    return entry;
  }

  private @Nullable Entry insert(Entry entry) {
    if (entry.key.time() >= windowStart()) {
      if (windowBytes + entry.size() > MAX_WINDOW_BYTES) {
        return null;
      }
      windowBytes += entry.size();
      digest += entry.key.hash() + entry.key.sender();
    }
    events.put(entry.key, entry);
    bytes += entry.size();
    added += entry.size();
    while (bytes > MAX_BYTES) {
      raiseFloor(events.firstKey().time() + 1);
    }
    return entry;
  }

  /** The events from one Lamport time up to another, which is excluded, in order. */
  Collection<Entry> between(long from, long until) {
    return events.subMap(Key.firstOf(from), Key.firstOf(until)).values();
  }

  Collection<Entry> window() {
    return between(windowStart(), clockTime);
  }

  long windowStart() {
    return Math.max(0, clockTime - WINDOW);
  }

  long floor() {
    return floor;
  }

  boolean hasHistory() {
    return floor < windowStart();
  }

  /** The sum of the window's hashes. */
  long digest() {
    return digest;
  }

  /** The first Lamport time that the clock had not passed at an instant in the history. */
  long timeAt(long instant) {
    return stepAt(instant).from();
  }

  /** Whether further events would displace others before those can be repaired. */
  boolean congested(long now) {
    return bytes > CONGESTED_BYTES
        && added - stepAt(now - MIN_HISTORY_MILLIS).added() > CONGESTED_BYTES;
  }

  private Step stepAt(long instant) {
    for (Step step : steps) {
      if (step.at() + STEP_MILLIS > instant) {
        return step;
      }
    }
    return new Step(instant, clockTime, added);
  }

  /** The clock was set forward, which makes no event older. */
  void clockSet(long by) {
    Deque<Step> shifted = new ArrayDeque<>();
    steps.forEach(step -> shifted.add(new Step(step.at() + by, step.from(), step.added())));
    steps = shifted;
    for (Entry entry : events.values()) {
      entry.sentAt += entry.sentAt == Event.UNKNOWN_AGE ? 0 : by;
    }
  }
}
