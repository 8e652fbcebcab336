package io.gossip.app;

import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.ClusterSerializable;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Refuses the keys and values that Vert.x refuses for a cluster manager, with its exceptions. */
final class CheckedMap<K, V> implements AsyncMap<K, V> {
  private final AsyncMap<K, V> map;

  CheckedMap(AsyncMap<K, V> map) {
    this.map = map;
  }

  private static <T> T checked(@Nullable T argument) {
    if (argument == null) {
      throw new IllegalArgumentException("Cannot put null in key or value of async map");
    }
    if (argument instanceof ClusterSerializable || argument instanceof Serializable) {
      return argument;
    }
    throw new IllegalArgumentException(
        "Invalid type: " + argument.getClass().getName() + " to put in async map");
  }

  @Override
  public Future<V> get(K key) {
    return map.get(checked(key));
  }

  @Override
  public Future<Void> put(K key, V value) {
    return map.put(checked(key), checked(value));
  }

  @Override
  public Future<Void> put(K key, V value, long ttl) {
    return map.put(checked(key), checked(value), ttl);
  }

  @Override
  public Future<V> putIfAbsent(K key, V value) {
    return map.putIfAbsent(checked(key), checked(value));
  }

  @Override
  public Future<V> putIfAbsent(K key, V value, long ttl) {
    return map.putIfAbsent(checked(key), checked(value), ttl);
  }

  @Override
  public Future<V> remove(K key) {
    return map.remove(checked(key));
  }

  @Override
  public Future<Boolean> removeIfPresent(K key, V value) {
    return map.removeIfPresent(checked(key), checked(value));
  }

  @Override
  public Future<V> replace(K key, V value) {
    return map.replace(checked(key), checked(value));
  }

  @Override
  public Future<V> replace(K key, V value, long ttl) {
    return map.replace(checked(key), checked(value), ttl);
  }

  @Override
  public Future<Boolean> replaceIfPresent(K key, V old, V value) {
    return map.replaceIfPresent(checked(key), checked(old), checked(value));
  }

  @Override
  public Future<Boolean> replaceIfPresent(K key, V old, V value, long ttl) {
    return map.replaceIfPresent(checked(key), checked(old), checked(value), ttl);
  }

  @Override
  public Future<Void> clear() {
    return map.clear();
  }

  @Override
  public Future<Integer> size() {
    return map.size();
  }

  @Override
  public Future<Set<K>> keys() {
    return map.keys();
  }

  @Override
  public Future<List<V>> values() {
    return map.values();
  }

  @Override
  public Future<Map<K, V>> entries() {
    return map.entries();
  }
}
