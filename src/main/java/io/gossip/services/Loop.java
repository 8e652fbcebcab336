package io.gossip.services;

/** One thread, with its clock and timers. */
public interface Loop extends Scheduler {
  /** Runs a task on this thread after those given earlier. May be called from any thread. */
  void later(Runnable task);
}
