package io.gossip.client;

import io.vertx.core.Future;
import org.jspecify.annotations.NullMarked;

/**
 * The application's object for one key of a {@link KeyedService}. Its methods and timers run one at
 * a time on the context that called {@code serve}: each waits for the future of the previous one. A
 * call that exceeds its {@linkplain KeyedOptions#setTimeoutMillis time limit} may overlap with
 * later ones, including {@link #release}.
 */
@NullMarked
@FunctionalInterface
public interface KeyedInstance {
  /** Runs one request. The result is the response. */
  Future<?> handle(KeyedRequest request);

  /**
   * Ends this instance. The key's next load waits until the future has completed or timed out,
   * unless another member has taken the key over. After a failure, this is called again for up to
   * {@linkplain KeyedOptions#setTimeoutMillis timeoutMillis}, unless the key may have been taken
   * over.
   */
  default Future<?> release(ReleaseReason reason) {
    return Future.succeededFuture();
  }
}
