package io.gossip.services.keyed;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Limits the concurrent calls of one function to what the application's store completes. Otherwise,
 * calls time out in the queue of its connection pool, and their successors lengthen that queue.
 *
 * <p>Beyond a few calls, one may start for each that has completed within about twice their usual
 * duration. By Little's law, the calls then take about that long, whatever the store's capacity and
 * however many services share it. With spare capacity, the limit grows in each round.
 *
 * <p>A call counts in proportion to its duration. One that returns at once, such as a save without
 * changes, says nothing about the store.
 */
final class Pace {
  static final int MIN_CALLS = 4;
  static final int MAX_CALLS = 256;

  private static final long MIN_WINDOW_MILLIS = 100;

  /**
   * The weight of a long call that concurrent calls have not slowed down. Such calls complete
   * rarely, so the limit would otherwise grow too slowly.
   */
  private static final int SPARE_CAPACITY_WEIGHT = 3;

  private final Workers workers;
  private final BooleanSupplier anyCrowded;

  /** The running calls that are not stuck, the oldest first. */
  private final Set<Task> queued = new LinkedHashSet<>();

  private int running;
  private long newestEnded;

  /** The average duration of the calls that started while few others ran. */
  private double usualMillis;

  /** The recent completions, as of the last start or end of a call. */
  private double completions;

  private long lastEvent;
  private int trials;

  Pace(Workers workers) {
    this(workers, () -> false);
  }

  /**
   * Creates one of several paces for the same function.
   *
   * @param anyCrowded whether one of them is {@link #crowded}. Without this, each would count the
   *     queueing that the others cause as part of its usual duration, and double that queue
   */
  Pace(Workers workers, BooleanSupplier anyCrowded) {
    this.workers = workers;
    this.anyCrowded = anyCrowded;
  }

  boolean crowded() {
    return queued.size() > MIN_CALLS;
  }

  boolean idle() {
    return running == 0;
  }

  /** Whether another call may start now. */
  boolean permits(long now) {
    return permits(now, 0);
  }

  /** Whether a call may start that is allowed to exceed the limit by {@code extra} calls. */
  boolean permits(long now, int extra) {
    forgetStuck(now - Math.max(patience(), (long) (2 * usualMillis)));
    int excess = queued.size() + 1 - MIN_CALLS - extra;
    // If no call completes, a trial call distinguishes a few stuck keys from a stuck store.
    boolean trial = now - lastEvent > patience() << Math.min(trials, 4);
    return running < MAX_CALLS + extra && (excess <= 0 || excess <= completions(now) || trial);
  }

  /**
   * Stops counting stuck calls towards the limit. A call is stuck, and not queued in the store, if
   * a later call has ended but no earlier one has for a long time.
   */
  private void forgetStuck(long stillSince) {
    for (Iterator<Task> oldest = queued.iterator(); oldest.hasNext(); oldest.remove()) {
      Task task = oldest.next();
      if (task.number > newestEnded || task.movedAt >= stillSince) {
        return;
      }
    }
  }

  private long patience() {
    return workers.settings().timeoutMillis() / 10;
  }

  private double window() {
    double longest = workers.settings().timeoutMillis() / 2.0;
    return Math.min(Math.max(2 * usualMillis, MIN_WINDOW_MILLIS), longest);
  }

  private double completions(long now) {
    return completions == 0 ? 0 : completions * StrictMath.exp((lastEvent - now) / window());
  }

  void start(long now, Task task) {
    task.pace = this;
    task.uncontended = queued.size() < MIN_CALLS && !anyCrowded.getAsBoolean();
    trials = queued.size() < MIN_CALLS || now == lastEvent ? trials : trials + 1;
    queued.add(task);
    running++;
    completions = completions(now);
    lastEvent = now;
  }

  /**
   * Ends a call.
   *
   * @param completed false if it was given up
   */
  void end(long now, Task task, boolean completed) {
    queued.remove(task);
    running--;
    newestEnded = Math.max(newestEnded, task.number);
    long millis = now - task.dispatched;
    if (completed && task.uncontended && millis > 0) {
      usualMillis += (millis - usualMillis) * millis / (millis + 3 * usualMillis);
    }
    double weight = completed ? Math.min(1, 2 * millis / window()) : 0;
    if (!task.uncontended && millis >= patience() && millis <= 1.1 * usualMillis) {
      weight *= SPARE_CAPACITY_WEIGHT;
    }
    completions = Math.min(MAX_CALLS, completions(now) + weight);
    lastEvent = now;
    trials = 0;
  }
}
