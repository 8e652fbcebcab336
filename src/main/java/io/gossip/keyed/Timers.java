package io.gossip.keyed;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The timers of all instances, and which of them are due. {@link Instances} runs them. */
final class Timers {
  static final class Timer {
    final Slot slot;
    final long id;

    /** The pause after each run; 0 if it runs once. */
    final long periodMillis;

    final Consumer<Task> action;
    private long dueAt;
    private long order;

    Timer(Slot slot, long id, long periodMillis, Consumer<Task> action) {
      this.slot = slot;
      this.id = id;
      this.periodMillis = periodMillis;
      this.action = action;
    }
  }

  private final Map<Slot, Map<Long, Timer>> bySlot = new HashMap<>();
  private final NavigableSet<Timer> scheduled =
      new TreeSet<>(
          Comparator.<Timer>comparingLong(timer -> timer.dueAt)
              .thenComparingLong(timer -> timer.order));

  /** The due timers that wait for the end of their key's current task. */
  private final Map<Slot, Set<Timer>> waiting = new HashMap<>();

  private final Pace pace;
  private long lastOrder;

  Timers(Workers workers) {
    this.pace = new Pace(workers);
  }

  void add(Timer timer, long dueAt) {
    bySlot.computeIfAbsent(timer.slot, any -> new LinkedHashMap<>()).put(timer.id, timer);
    schedule(timer, dueAt);
  }

  private void schedule(Timer timer, long dueAt) {
    timer.dueAt = dueAt;
    timer.order = ++lastOrder;
    scheduled.add(timer);
  }

  boolean anyDue(long now) {
    return !scheduled.isEmpty() && scheduled.first().dueAt <= now;
  }

  /** Removes and returns a timer that may start now. Those of busy keys wait for their turn. */
  @Nullable Timer poll(long now) {
    while (anyDue(now) && pace.permits(now)) {
      Timer timer = scheduled.first();
      scheduled.remove(timer);
      if (timer.slot.stage == Stage.IDLE) {
        return timer;
      }
      waiting.computeIfAbsent(timer.slot, any -> new LinkedHashSet<>()).add(timer);
    }
    return null;
  }

  /** Returns a timer that has waited for the turn of this key and may start now, if any. */
  @Nullable Timer awaitingTurn(long now, Slot slot) {
    return waiting.containsKey(slot) ? waiting.get(slot).iterator().next() : null;
  }

  /** Returns the waiting timers of a key to their places in the queue. */
  void keyIsIdle(Slot slot) {
    Set<Timer> timers = waiting.isEmpty() ? null : waiting.remove(slot);
    if (timers != null) {
      scheduled.addAll(timers);
    }
  }

  /** Notes that a timer starts, and returns its pace. */
  Pace start(Timer timer) {
    stopWaiting(timer);
    return pace;
  }

  private void stopWaiting(Timer timer) {
    Set<Timer> timers = waiting.get(timer.slot);
    if (timers != null && timers.remove(timer) && timers.isEmpty()) {
      waiting.remove(timer.slot);
    }
  }

  /** Schedules the next run of a periodic timer, unless it was cancelled while it ran. */
  void ran(long now, Task task, long id) {
    Timer timer = bySlot.getOrDefault(task.slot, Map.of()).get(id);
    if (timer != null && timer.periodMillis > 0) {
      schedule(timer, now + timer.periodMillis);
    } else {
      cancel(task.slot, id);
    }
  }

  void cancel(Slot slot, long id) {
    Map<Long, Timer> timers = bySlot.get(slot);
    Timer timer = timers == null ? null : timers.remove(id);
    if (timers != null && timer != null) {
      scheduled.remove(timer);
      stopWaiting(timer);
      if (timers.isEmpty()) {
        bySlot.remove(slot);
      }
    }
  }

  void cancelAll(Slot slot) {
    Map<Long, Timer> timers = bySlot.isEmpty() ? null : bySlot.remove(slot);
    if (timers != null) {
      timers.values().forEach(scheduled::remove);
      waiting.remove(slot);
    }
  }
}
