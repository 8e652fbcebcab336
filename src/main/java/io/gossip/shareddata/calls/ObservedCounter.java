package io.gossip.shareddata.calls;

import io.vertx.core.Future;
import io.vertx.core.shareddata.Counter;

/** Reports the outcome of each call to a counter. */
record ObservedCounter(Counter counter, ObservedCalls calls) implements Counter {
  @Override
  public Future<Long> get() {
    return calls.read(counter::get);
  }

  @Override
  public Future<Long> incrementAndGet() {
    return calls.write(counter::incrementAndGet);
  }

  @Override
  public Future<Long> getAndIncrement() {
    return calls.write(counter::getAndIncrement);
  }

  @Override
  public Future<Long> decrementAndGet() {
    return calls.write(counter::decrementAndGet);
  }

  @Override
  public Future<Long> addAndGet(long value) {
    return calls.write(() -> counter.addAndGet(value));
  }

  @Override
  public Future<Long> getAndAdd(long value) {
    return calls.write(() -> counter.getAndAdd(value));
  }

  @Override
  public Future<Boolean> compareAndSet(long expected, long value) {
    return calls.write(() -> counter.compareAndSet(expected, value));
  }
}
