package io.gossip.shareddata.sessions;

import io.vertx.core.Future;

/** The thread of the request that calls the store. */
interface SessionLoop {
  /** Completes on that thread after the given time. */
  Future<?> timer(long millis);

  /** Completes in a later turn of that thread with the given result. */
  <T> Future<T> resume(Future<T> result);
}
