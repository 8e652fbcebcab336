package io.gossip.services;

import java.util.function.Consumer;

/** The clock and the timers of one thread. */
public interface Scheduler {
  /** A monotonic time in milliseconds. */
  long now();

  /** Runs an action after a delay of at least 1 ms, and returns what cancels it. */
  Runnable after(long millis, Runnable action);

  /** Runs an action once: when the result is first run, or else after the delay. */
  default Runnable within(long millis, Runnable action) {
    Consumer<Runnable> first = firstOf(millis, action);
    return () -> first.accept(action);
  }

  /** Returns what runs only the first action that it is given, or else runs {@code late}. */
  default Consumer<Runnable> firstOf(long millis, Runnable late) {
    boolean[] ended = {false};
    Consumer<Runnable> once =
        action -> {
          if (!ended[0]) {
            ended[0] = true;
            action.run();
          }
        };
    Runnable cancel = after(millis, () -> once.accept(late));
    return action -> {
      cancel.run();
      once.accept(action);
    };
  }
}
