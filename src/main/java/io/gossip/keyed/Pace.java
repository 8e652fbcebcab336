package io.gossip.keyed;

/**
 * Limits the concurrent calls of one function to what the application's store completes. Otherwise,
 * calls time out in the queue of its connection pool, and their successors lengthen that queue.
 *
 * <p>Beyond a few calls, one may start for each that has completed within a window of twice their
 * usual duration. By Little's law, the calls then take about as long as the window, whatever the
 * store's capacity and however many services share it. A store with spare capacity doubles the
 * limit in each round.
 */
final class Pace {
  static final int MIN_CALLS = 4;
  static final int MAX_CALLS = 256;

  private static final long MIN_WINDOW_MILLIS = 100;

  /** The times of the last completions, as a ring. */
  private final long[] completedAt = new long[MAX_CALLS];

  private long completions;
  private long started;
  private int running;

  /** Earlier calls that still run are stuck, and not waiting in a queue. They block no others. */
  private long newestEnded;

  /** The average duration of the calls that started while few others ran. */
  private long usualMillis;

  private long lastEvent;
  private int trials;

  private final Workers workers;

  Pace(Workers workers) {
    this.workers = workers;
  }

  /** Whether another call may start now. */
  boolean permits(long now) {
    long timeoutMillis = workers.settings().timeoutMillis();
    long excess = started - newestEnded - MIN_CALLS;
    if (running >= MAX_CALLS || excess < 0) {
      return running < MAX_CALLS;
    }
    long window = Math.min(Math.max(2 * usualMillis, MIN_WINDOW_MILLIS), timeoutMillis / 2);
    if (excess < Math.min(completions, MAX_CALLS)
        && completedAt[(int) ((completions - 1 - excess) % MAX_CALLS)] >= now - window) {
      return true;
    }
    // If nothing moves, a further call tells a few stuck keys from a stuck store.
    return now - lastEvent > (timeoutMillis / 10) << Math.min(trials, 4);
  }

  void start(long now, Task task) {
    task.uncontended = started - newestEnded < MIN_CALLS;
    trials = task.uncontended || now == lastEvent ? trials : trials + 1;
    task.pace = this;
    task.ticket = ++started;
    running++;
    lastEvent = now;
  }

  /**
   * Ends a call.
   *
   * @param completed false if it was given up
   */
  void end(long now, Task task, boolean completed) {
    running--;
    newestEnded = Math.max(newestEnded, task.ticket);
    lastEvent = now;
    trials = 0;
    if (task.uncontended) {
      long millis = now - task.dispatched;
      usualMillis = completions == 0 ? millis : (3 * usualMillis + millis) / 4;
    }
    if (completed) {
      completedAt[(int) (completions++ % MAX_CALLS)] = now;
    }
  }
}
