package io.gossip.integration.cluster;

import io.vertx.core.Future;
import io.vertx.core.shareddata.Lock;

/** A lock with a fencing token, whose holder can check that it still holds it. */
public interface FencedLock extends Lock {
  /** The fencing token, which is higher than that of every previous holder. */
  long fence();

  /**
   * Whether the lock was held at some point during this call. Fails if this cannot be determined.
   */
  Future<Boolean> held();
}
