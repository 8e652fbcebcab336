package io.gossip.assembly;

import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import org.jspecify.annotations.NullMarked;

/**
 * The maps, locks and counters behind {@code Gossip.sharedData()}, which has checked the arguments.
 * Thread-safe; futures complete on the caller's context.
 */
@NullMarked
public interface MemberData {
  <K, V> Future<AsyncMap<K, V>> map(String name);

  Future<Lock> lock(String name, long timeoutMillis);

  Future<Counter> counter(String name);

  /** See {@code Gossip.increment}. */
  Future<Long> increment(String name, long ttlMillis);

  /** A fake has a clock of its own. */
  default MemberClock clock() {
    return MemberClock.SYSTEM;
  }

  /** The time of the {@link #clock} in epoch milliseconds. */
  default long now() {
    return clock().now();
  }
}
