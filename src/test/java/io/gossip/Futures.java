package io.gossip;

import io.vertx.core.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Blocking waits for tests. Do not use them on an event loop. */
public final class Futures {
  private Futures() {}

  /** Returns the result or throws the failure. The timeout allows for an overloaded machine. */
  public static <T> T await(Future<T> future) throws TimeoutException {
    return within(20, future);
  }

  /** Like {@link #await}, for calls that need more time. */
  public static <T> T within(long seconds, Future<T> future) throws TimeoutException {
    try {
      return future.await(seconds, TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      // A call that hangs must not pass for one that timed out as expected.
      if (!future.isComplete()) {
        throw new AssertionError("The call did not complete within " + seconds + " s", e);
      }
      throw e;
    }
  }
}
