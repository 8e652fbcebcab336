package io.gossip.bench;

import io.vertx.core.shareddata.Counter;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/** Increments counters in turn, and records the longest time without a successful write. */
final class WriteGaps {
  private final List<Counter> counters;
  private final AtomicInteger writes = new AtomicInteger();
  private final Executor pace;
  private volatile long last = System.nanoTime();
  private volatile long longest;
  private volatile boolean enough;

  /** The executor starts each write after the first. */
  WriteGaps(List<Counter> counters, Executor pace) {
    this.pace = pace;
    this.counters = counters;
  }

  void begin() {
    counters
        .get(Math.floorMod(writes.getAndIncrement(), counters.size()))
        .incrementAndGet()
        .onComplete(
            ended -> {
              long now = System.nanoTime();
              if (ended.succeeded()) {
                longest = Math.max(longest, now - last);
                last = now;
              }
              if (!enough) {
                pace.execute(this::begin);
              }
            });
  }

  /** Includes the current gap, so that a counter that never recovers does not look fast. */
  long longestNanos() {
    return Math.max(longest, System.nanoTime() - last);
  }

  void end() {
    enough = true;
  }
}
