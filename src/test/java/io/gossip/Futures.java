package io.gossip;

import io.vertx.core.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Blocking waits for tests. Do not use them on an event loop. */
public final class Futures {
  private Futures() {}

  /** Returns the result or throws the failure. The timeout allows for an overloaded machine. */
  public static <T> T await(Future<T> future) throws TimeoutException {
    return future.await(20, TimeUnit.SECONDS);
  }
}
