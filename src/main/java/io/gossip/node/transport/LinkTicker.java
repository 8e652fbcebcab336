package io.gossip.node.transport;

import io.vertx.core.Vertx;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * The clock of links, which runs only while there are any. Missed ticks are not repeated, so a
 * stall of this process does not count as the silence of another.
 */
@NullMarked
final class LinkTicker {
  static final long MILLIS = 100;
  private static final long STOPPED = -1;

  private final Vertx vertx;
  private final long millis;
  private final BooleanSupplier tick;
  private long timer = STOPPED;

  /**
   * Creates a stopped ticker.
   *
   * @param tick returns whether another tick is needed
   */
  LinkTicker(Vertx vertx, long millis, BooleanSupplier tick) {
    this.vertx = vertx;
    this.millis = millis;
    this.tick = tick;
  }

  void start() {
    if (timer == STOPPED) {
      timer = vertx.setTimer(millis, due -> fire());
    }
  }

  private void fire() {
    timer = STOPPED;
    if (tick.getAsBoolean()) {
      start();
    }
  }

  void stop() {
    vertx.cancelTimer(timer);
    timer = STOPPED;
  }
}
