package io.gossip.isolation;

import io.gossip.services.Scheduler;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** The system clock, and timers on the caller's context. */
@NullMarked
public class ContextScheduler implements Scheduler {
  @Override
  public long now() {
    return millis();
  }

  public static long millis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  @Override
  public Runnable after(long millis, Runnable action) {
    Vertx vertx = Vertx.currentContext().owner();
    long timer = vertx.setTimer(millis, due -> action.run());
    return () -> vertx.cancelTimer(timer);
  }
}
