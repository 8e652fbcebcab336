package io.gossip.app;

import io.gossip.assembly.MemberData;
import io.gossip.isolation.Contexts;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.shareddata.SharedData;
import java.util.Objects;

/**
 * The cluster's maps, locks and counters; the local ones are those of the Vert.x instance. Vert.x
 * checks arguments only for a cluster manager, so this class throws the same exceptions.
 */
final class MemberSharedData implements SharedData {
  private static final long DEFAULT_LOCK_MILLIS = 10_000;

  private final Vertx vertx;
  private final MemberData data;
  private final HeldLocks locks;

  MemberSharedData(Vertx vertx, MemberData data, HeldLocks locks) {
    this.vertx = vertx;
    this.data = data;
    this.locks = locks;
  }

  @Override
  public <K, V> Future<AsyncMap<K, V>> getClusterWideMap(String name) {
    Objects.requireNonNull(name, "name");
    return Contexts.onCurrent(vertx, data.<K, V>map(name)).map(CheckedMap::new);
  }

  @Override
  public <K, V> Future<AsyncMap<K, V>> getAsyncMap(String name) {
    return getClusterWideMap(name);
  }

  @Override
  public Future<Lock> getLock(String name) {
    return getLockWithTimeout(name, DEFAULT_LOCK_MILLIS);
  }

  @Override
  public Future<Lock> getLockWithTimeout(String name, long timeout) {
    Objects.requireNonNull(name, "name");
    if (timeout < 0) {
      throw new IllegalArgumentException("timeout must be >= 0");
    }
    return Contexts.onCurrent(vertx, data.lock(name, timeout).map(lock -> locks.add(name, lock)));
  }

  @Override
  public Future<Counter> getCounter(String name) {
    Objects.requireNonNull(name, "name");
    return Contexts.onCurrent(vertx, data.counter(name));
  }

  @Override
  public <K, V> Future<AsyncMap<K, V>> getLocalAsyncMap(String name) {
    return vertx.sharedData().getLocalAsyncMap(name);
  }

  @Override
  public Future<Lock> getLocalLock(String name) {
    return vertx.sharedData().getLocalLock(name);
  }

  @Override
  public Future<Lock> getLocalLockWithTimeout(String name, long timeout) {
    return vertx.sharedData().getLocalLockWithTimeout(name, timeout);
  }

  @Override
  public Future<Counter> getLocalCounter(String name) {
    return vertx.sharedData().getLocalCounter(name);
  }

  @Override
  public <K, V> LocalMap<K, V> getLocalMap(String name) {
    return vertx.sharedData().getLocalMap(name);
  }
}
