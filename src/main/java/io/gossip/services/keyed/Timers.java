package io.gossip.services.keyed;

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

/**
 * The timers of all instances, and whose turn it is. {@link Instances} runs them.
 *
 * <p>Timers share a queue and a {@link Pace} only if they run the same code, and their last runs
 * were equally quick. Otherwise, one slow remote call would delay every deadline of the service.
 */
final class Timers {
  private static final long QUICK_MILLIS = 100;

  enum LastRun {
    NONE,
    QUICK,
    SLOW
  }

  private record Kind(String code, LastRun lastRun) {}

  private record Lane(NavigableSet<Timer> scheduled, Pace pace) {
    long dueAt() {
      return scheduled.isEmpty() ? Long.MAX_VALUE : scheduled.first().dueAt;
    }
  }

  static final class Timer {
    final Slot slot;
    final Consumer<Task> action;
    private final long id;

    /** The pause after each run; 0 if it runs once. */
    private final long periodMillis;

    private Kind kind;
    private long dueAt;
    private long order;

    Timer(Slot slot, long id, long periodMillis, String code, Consumer<Task> action) {
      this.slot = slot;
      this.id = id;
      this.periodMillis = periodMillis;
      this.kind = new Kind(code, slot.lastTimerRun);
      this.action = action;
    }
  }

  private static final Comparator<Timer> DUE_FIRST =
      Comparator.<Timer>comparingLong(timer -> timer.dueAt).thenComparingLong(timer -> timer.order);

  private final Workers workers;
  private final Map<Slot, Map<Long, Timer>> bySlot = new HashMap<>();
  private final Map<Kind, Lane> lanes = new LinkedHashMap<>();

  /** The due timers that wait for the end of their key's current task. */
  private final Map<Slot, Set<Timer>> waiting = new HashMap<>();

  private long lastOrder;

  Timers(Workers workers) {
    this.workers = workers;
  }

  private Lane laneOf(Timer timer) {
    return lanes.computeIfAbsent(
        timer.kind,
        kind -> new Lane(new TreeSet<>(DUE_FIRST), new Pace(workers, () -> crowded(kind.code))));
  }

  private boolean crowded(String code) {
    return lanes.entrySet().stream()
        .anyMatch(lane -> lane.getValue().pace.crowded() && lane.getKey().code.equals(code));
  }

  void add(Timer timer, long dueAt) {
    bySlot.computeIfAbsent(timer.slot, any -> new LinkedHashMap<>()).put(timer.id, timer);
    timer.dueAt = dueAt;
    timer.order = ++lastOrder;
    laneOf(timer).scheduled.add(timer);
  }

  /** The earliest time at which a queued timer is or was due. */
  long firstDue() {
    long first = Long.MAX_VALUE;
    for (Lane lane : lanes.values()) {
      first = Math.min(first, lane.dueAt());
    }
    return first;
  }

  void dropUnusedLanes() {
    lanes.values().removeIf(lane -> lane.scheduled.isEmpty() && lane.pace.idle());
  }

  /** Removes and returns a timer that may start now. Those of busy keys wait for their turn. */
  @Nullable Timer poll(long now) {
    for (Lane lane : lanes.values()) {
      while (lane.dueAt() <= now && lane.pace.permits(now)) {
        Timer timer = lane.scheduled.first();
        lane.scheduled.remove(timer);
        if (timer.slot.stage == Stage.IDLE) {
          return timer;
        }
        waiting.computeIfAbsent(timer.slot, any -> new LinkedHashSet<>()).add(timer);
      }
    }
    return null;
  }

  /**
   * Returns a timer that has waited for the turn of this key and may start now, if any. Without the
   * extra places, a key that is always busy would never find a free one.
   */
  @Nullable Timer awaitingTurn(long now, Slot slot) {
    Timer first = firstWaiting(slot);
    return first != null && laneOf(first).pace.permits(now, Pace.MIN_CALLS) ? first : null;
  }

  /** Returns the first waiting timer of a key to its place in the queue. */
  void keyIsIdle(Slot slot) {
    Timer first = firstWaiting(slot);
    if (first != null) {
      stopWaiting(first);
      laneOf(first).scheduled.add(first);
    }
  }

  private @Nullable Timer firstWaiting(Slot slot) {
    Set<Timer> timers = waiting.isEmpty() ? null : waiting.get(slot);
    return timers == null ? null : timers.iterator().next();
  }

  /** Notes that a timer starts, and returns its pace. */
  Pace start(Timer timer) {
    stopWaiting(timer);
    return laneOf(timer).pace;
  }

  private void stopWaiting(Timer timer) {
    Set<Timer> timers = waiting.get(timer.slot);
    if (timers != null && timers.remove(timer) && timers.isEmpty()) {
      waiting.remove(timer.slot);
    }
  }

  /** Schedules the next run of a periodic timer, unless it was cancelled while it ran. */
  void ran(long now, Task task, long id) {
    task.slot.lastTimerRun = now - task.dispatched < QUICK_MILLIS ? LastRun.QUICK : LastRun.SLOW;
    Timer timer = bySlot.getOrDefault(task.slot, Map.of()).get(id);
    if (timer != null && timer.periodMillis > 0) {
      timer.kind = new Kind(timer.kind.code, task.slot.lastTimerRun);
      add(timer, now + timer.periodMillis);
    } else {
      cancel(task.slot, id);
    }
  }

  void cancel(Slot slot, long id) {
    Map<Long, Timer> timers = bySlot.get(slot);
    Timer timer = timers == null ? null : timers.remove(id);
    if (timers != null && timer != null) {
      laneOf(timer).scheduled.remove(timer);
      stopWaiting(timer);
      if (timers.isEmpty()) {
        bySlot.remove(slot);
      } else if (slot.stage == Stage.IDLE) {
        keyIsIdle(slot); // The others may have been waiting behind this one.
      }
    }
  }

  void cancelAll(Slot slot) {
    Map<Long, Timer> timers = bySlot.isEmpty() ? null : bySlot.remove(slot);
    if (timers != null) {
      timers.values().forEach(timer -> laneOf(timer).scheduled.remove(timer));
      waiting.remove(slot);
    }
  }
}
