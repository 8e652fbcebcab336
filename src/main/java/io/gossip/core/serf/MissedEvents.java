package io.gossip.core.serf;

import io.gossip.core.message.serf.EventId;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * Counts the user events that the application never received. It has two lower bounds, and reports
 * the higher one. One is that of {@link SenderNumbers}. The other also covers events without an ID:
 * the Lamport times that fell below the floor of the {@link EventBuffer} without an event, and the
 * events that arrived after that.
 */
final class MissedEvents {
  private static final int REMEMBERED = 4_096;

  /** A loss is reported for this long. Nothing repairs it, so the report must end by itself. */
  private static final long REPORT_MILLIS = 600_000;

  private final LongSupplier now;
  private final SenderNumbers senders = new SenderNumbers();

  /** The latest events below the floor, so that a late duplicate is not counted. */
  private final NavigableSet<EventBuffer.Key> forgotten = new TreeSet<>();

  /** From this time on, {@link #forgotten} is complete and a loss concerns this peer. */
  private long beginning = 1;

  /** The first time that has not been checked for a gap. */
  private long unchecked = 1;

  private long floor;
  private long total;

  // The two bounds of the loss that is being reported.
  private long byTime;
  private long bySender;

  private long lastAt;

  MissedEvents(LongSupplier now) {
    this.now = now;
  }

  /** Ignores the events before this Lamport time. */
  void beginAt(long time) {
    beginning = Math.max(beginning, time);
    unchecked = Math.max(unchecked, time);
    senders.beginAt(time);
  }

  /** Records that an event exists before the window, whether or not this peer has it. */
  void outsideWindow(long time, EventId id) {
    senders.exists(time, id);
    if (time < floor) {
      add(0, senders.lostBelow(floor));
    }
  }

  SenderNumbers senders() {
    return senders;
  }

  /** Records an event that falls below the floor. Events must be passed in order. */
  void forgotten(EventBuffer.Key event, EventId id) {
    add(gapBefore(event.time()), senders.received(event.time(), id));
    unchecked = Math.max(unchecked, event.time() + 1);
    remember(event.anonymous());
  }

  /** Counts the gaps below the floor. */
  void passed(long newFloor) {
    floor = newFloor;
    add(gapBefore(floor), senders.lostBelow(floor));
  }

  private long gapBefore(long time) {
    long gap = Math.max(0, time - unchecked);
    unchecked += gap;
    return gap;
  }

  /** Counts an event that arrives below the floor, unless its time was counted as a gap. */
  void late(EventBuffer.Key event) {
    if (event.time() < beginning || forgotten.contains(event.anonymous())) {
      return;
    }
    if (!forgotten
        .subSet(EventBuffer.Key.firstOf(event.time()), EventBuffer.Key.firstOf(event.time() + 1))
        .isEmpty()) {
      add(1, 0);
    }
    remember(event.anonymous());
  }

  private void remember(EventBuffer.Key event) {
    forgotten.add(event);
    if (forgotten.size() > REMEMBERED) {
      EventBuffer.Key oldest = forgotten.first();
      forgotten.remove(oldest);
      beginning = Math.max(beginning, oldest.time() + 1);
    }
  }

  private void add(long moreByTime, long moreBySender) {
    if (moreByTime == 0 && moreBySender == 0) {
      return;
    }
    long at = now.getAsLong();
    long before = recent(at);
    byTime = (before == 0 ? 0 : byTime) + moreByTime;
    bySender = (before == 0 ? 0 : bySender) + moreBySender;
    lastAt = at;
    total += recent(at) - before;
  }

  long total() {
    return total;
  }

  /** The count of the loss that is being reported, or 0. */
  long recent(long at) {
    return at - lastAt < REPORT_MILLIS ? Math.max(byTime, bySender) : 0;
  }

  void clockSet(long by) {
    lastAt += by;
  }
}
