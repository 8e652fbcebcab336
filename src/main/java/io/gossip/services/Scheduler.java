package io.gossip.services;

/** The clock and the timers of one thread. */
public interface Scheduler {
  /** A monotonic time in milliseconds. */
  long now();

  /** Runs an action after a delay of at least 1 ms, and returns what cancels it. */
  Runnable after(long millis, Runnable action);
}
