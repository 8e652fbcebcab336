package io.gossip.shareddata.encoding;

import io.vertx.core.Future;
import io.vertx.core.shareddata.Counter;

/** A counter that implements all updates except compare-and-set as additions. */
public interface SummedCounter extends Counter {
  @Override
  default Future<Long> incrementAndGet() {
    return addAndGet(1);
  }

  @Override
  default Future<Long> getAndIncrement() {
    return getAndAdd(1);
  }

  @Override
  default Future<Long> decrementAndGet() {
    return addAndGet(-1);
  }

  @Override
  default Future<Long> getAndAdd(long value) {
    return addAndGet(value).map(sum -> sum - value);
  }
}
