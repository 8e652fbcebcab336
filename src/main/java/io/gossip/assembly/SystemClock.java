package io.gossip.assembly;

import io.vertx.core.Vertx;
import org.jspecify.annotations.NullMarked;

/** The system clock. Its timers run on the caller's context, and must be cancelled there. */
@NullMarked
public final class SystemClock implements MemberClock {
  public static final MemberClock SYSTEM = new SystemClock();

  /** The clock can be set, or the host suspended, during a wait. */
  private static final long MAX_TIMER_MILLIS = 10_000;

  private SystemClock() {}

  @Override
  public long now() {
    return System.currentTimeMillis();
  }

  @Override
  public Runnable at(Vertx vertx, long time, Runnable action) {
    Wait wait = new Wait(vertx, time, action);
    wait.setTimer();
    return () -> vertx.cancelTimer(wait.timer);
  }

  private final class Wait {
    private final Vertx vertx;
    private final long time;
    private final Runnable action;
    private long timer;

    Wait(Vertx vertx, long time, Runnable action) {
      this.vertx = vertx;
      this.time = time;
      this.action = action;
    }

    void setTimer() {
      timer = vertx.setTimer(Math.clamp(time - now(), 1, MAX_TIMER_MILLIS), _ -> check());
    }

    private void check() {
      if (now() < time) {
        setTimer();
      } else {
        action.run();
      }
    }
  }
}
