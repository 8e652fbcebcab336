package io.gossip.assembly;

import io.vertx.core.Vertx;
import org.jspecify.annotations.NullMarked;

/** The time of day for expiries and scheduled jobs, which a test of the application can set. */
@NullMarked
public interface MemberClock {
  /** Returns epoch milliseconds. */
  long now();

  /** Runs an action on any thread once the time is reached, and returns what cancels it. */
  Runnable at(Vertx vertx, long time, Runnable action);

  /** Keeps a test from advancing the clock until the returned action runs. Run it once. */
  default Runnable hold() {
    return () -> {};
  }
}
