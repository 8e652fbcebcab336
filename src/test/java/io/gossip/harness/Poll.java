package io.gossip.harness;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Waits for a condition in other processes.
 *
 * @param timeout detects hangs only, so it should be far above what a busy machine needs
 */
public record Poll(Duration timeout, long intervalMillis) {
  /** An {@link IOException} means "not yet", because a node may be starting or recovering. */
  public interface Condition {
    boolean holds() throws IOException, InterruptedException;
  }

  /** After the timeout, fails with the details and with the last exception as the cause. */
  public void until(String what, Condition condition, Supplier<String> details)
      throws InterruptedException {
    long start = System.nanoTime();
    IOException last = null;
    while (System.nanoTime() - start < timeout.toNanos()) {
      try {
        if (condition.holds()) {
          return;
        }
      } catch (IOException e) {
        last = e;
      }
      Thread.sleep(intervalMillis);
    }
    throw new AssertionError(
        "Waited " + timeout.toSeconds() + " s for " + what + details.get(), last);
  }

  /** Returns the first value that fits. Unlike in {@link #until}, any exception ends the wait. */
  public <T> T untilValue(
      String what, Callable<T> probe, Predicate<T> fits, Callable<String> details)
      throws Exception {
    long start = System.nanoTime();
    T value = probe.call();
    while (!fits.test(value)) {
      if (System.nanoTime() - start >= timeout.toNanos()) {
        throw new AssertionError(
            "Waited %d s for: %s; last value: %s%s"
                .formatted(timeout.toSeconds(), what, value, details.call()));
      }
      Thread.sleep(intervalMillis);
      value = probe.call();
    }
    return value;
  }

  public void untilEqual(String what, Object expected, Callable<?> probe) throws Exception {
    untilValue(what, probe, expected::equals, () -> "; expected: " + expected);
  }
}
