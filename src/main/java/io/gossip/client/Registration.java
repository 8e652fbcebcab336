package io.gossip.client;

import io.vertx.core.Future;

/** A subscription that remains active until it is closed. */
@FunctionalInterface
public interface Registration {
  /**
   * Closes the subscription. Nothing is delivered after the future succeeds. Closing it again has
   * no effect.
   */
  Future<Void> close();
}
