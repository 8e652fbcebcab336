package io.gossip.serf;

import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * Counts the user events that the application never received: the Lamport times that fell below the
 * floor of the {@link EventBuffer} without an event, and the events that arrived after that.
 * Several events may share a time, so the count is a lower bound.
 */
final class MissedEvents {
  private static final int REMEMBERED = 4_096;

  /** A loss is reported for this long. Nothing repairs it, so the report must end by itself. */
  private static final long REPORT_MILLIS = 600_000;

  private final LongSupplier now;

  /** The latest events below the floor, so that a late duplicate is not counted. */
  private final NavigableSet<EventBuffer.Key> forgotten = new TreeSet<>();

  /** From this time on, {@link #forgotten} is complete and a loss concerns this peer. */
  private long beginning = 1;

  /** The first time that has not been checked for a gap. */
  private long unchecked = 1;

  private long total;
  private long recent;
  private long lastAt;

  MissedEvents(LongSupplier now) {
    this.now = now;
  }

  /** Ignores the events before this Lamport time. */
  void beginAt(long time) {
    beginning = Math.max(beginning, time);
    unchecked = Math.max(unchecked, time);
  }

  /** Records an event that falls below the floor. Events must be passed in order. */
  void forgotten(EventBuffer.Key event) {
    passed(event.time());
    unchecked = Math.max(unchecked, event.time() + 1);
    remember(event);
  }

  /** Counts the gaps below the floor. */
  void passed(long floor) {
    if (floor > unchecked) {
      add(floor - unchecked);
      unchecked = floor;
    }
  }

  /** Counts an event that arrives below the floor, unless its time was counted as a gap. */
  void late(EventBuffer.Key event) {
    if (event.time() < beginning || forgotten.contains(event)) {
      return;
    }
    if (!forgotten
        .subSet(EventBuffer.Key.firstOf(event.time()), EventBuffer.Key.firstOf(event.time() + 1))
        .isEmpty()) {
      add(1);
    }
    remember(event);
  }

  private void remember(EventBuffer.Key event) {
    forgotten.add(event);
    if (forgotten.size() > REMEMBERED) {
      EventBuffer.Key oldest = forgotten.first();
      forgotten.remove(oldest);
      beginning = Math.max(beginning, oldest.time() + 1);
    }
  }

  private void add(long count) {
    recent = recent(now.getAsLong()) + count;
    total += count;
    lastAt = now.getAsLong();
  }

  long total() {
    return total;
  }

  /** The count of the loss that is being reported, or 0. */
  long recent(long at) {
    return at - lastAt < REPORT_MILLIS ? recent : 0;
  }

  void clockSet(long by) {
    lastAt += by;
  }
}
