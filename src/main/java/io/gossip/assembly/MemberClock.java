package io.gossip.assembly;

import io.gossip.services.Scheduler;
import org.jspecify.annotations.NullMarked;

/** The time of day for expiries and scheduled jobs, which a test of the application can set. */
@NullMarked
@FunctionalInterface
public interface MemberClock {
  MemberClock SYSTEM = System::currentTimeMillis;

  /** The clock can be set, or the host suspended, during a wait. */
  long MAX_TIMER_MILLIS = 10_000;

  /** Returns epoch milliseconds. */
  long now();

  /**
   * Runs an action on any thread once the time is reached. Call it, and the result that cancels the
   * action, on the thread of the timers.
   */
  default Runnable at(Scheduler timers, long time, Runnable action) {
    final class Wait {
      Runnable cancel = () -> {};

      void setTimer() {
        cancel = timers.after(Math.clamp(time - now(), 1, MAX_TIMER_MILLIS), this::check);
      }

      void check() {
        if (now() < time) {
          setTimer();
        } else {
          action.run();
        }
      }
    }
    Wait wait = new Wait();
    wait.setTimer();
    return () -> wait.cancel.run();
  }

  /** Keeps a test from advancing the clock until the returned action runs. Run it once. */
  default Runnable hold() {
    return () -> {};
  }
}
