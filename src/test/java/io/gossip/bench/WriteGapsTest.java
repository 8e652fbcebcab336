package io.gossip.bench;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.shareddata.Counter;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class WriteGapsTest {
  /** Three immediate responses, and then none. */
  @Test
  void writesThatNeverRecoverCountAsAGap() {
    AtomicLong counted = new AtomicLong();
    Counter counter =
        (Counter)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Counter.class},
                (proxy, method, arguments) ->
                    counted.incrementAndGet() <= 3
                        ? Future.succeededFuture(counted.get())
                        : Promise.promise().future());
    WriteGaps writes = new WriteGaps(counter, Runnable::run);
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
