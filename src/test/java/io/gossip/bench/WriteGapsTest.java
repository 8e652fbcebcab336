package io.gossip.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.shareddata.Counter;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class WriteGapsTest {
  private static Counter answering(int times, AtomicLong counted) {
    return (Counter)
        Proxy.newProxyInstance(
            WriteGapsTest.class.getClassLoader(),
            new Class<?>[] {Counter.class},
            (proxy, method, arguments) ->
                counted.incrementAndGet() <= times
                    ? Future.succeededFuture(counted.get())
                    : Promise.promise().future());
  }

  @Test
  void oneCounterThatStopsAnsweringPausesTheWriter() {
    AtomicLong healthy = new AtomicLong();
    AtomicLong lost = new AtomicLong();

    new WriteGaps(List.of(answering(100, healthy), answering(2, lost)), Runnable::run).begin();

    assertEquals(List.of(3L, 3L), List.of(healthy.get(), lost.get()));
  }

  /** Three immediate responses, and then none. */
  @Test
  void writesThatNeverRecoverCountAsAGap() {
    AtomicLong counted = new AtomicLong();
    WriteGaps writes = new WriteGaps(List.of(answering(3, counted)), Runnable::run);
    writes.begin();
    assertTrue(counted.get() > 3);
    long limit = Duration.ofMillis(200).toNanos();
    assertTimeoutPreemptively(
        Duration.ofSeconds(30),
        () -> {
          while (writes.longestNanos() < limit) {
            Thread.onSpinWait();
          }
        });
  }
}
