package io.gossip.shareddata.calls;

import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reports the outcome of each call to a map. */
record ObservedMap<K, V>(AsyncMap<K, V> map, ObservedCalls calls) implements AsyncMap<K, V> {
  @Override
  public Future<V> get(K key) {
    return calls.read(() -> map.get(key));
  }

  @Override
  public Future<Void> put(K key, V value) {
    return calls.write(() -> map.put(key, value));
  }

  @Override
  public Future<Void> put(K key, V value, long ttl) {
    return calls.write(() -> map.put(key, value, ttl));
  }

  @Override
  public Future<V> putIfAbsent(K key, V value) {
    return calls.write(() -> map.putIfAbsent(key, value));
  }

  @Override
  public Future<V> putIfAbsent(K key, V value, long ttl) {
    return calls.write(() -> map.putIfAbsent(key, value, ttl));
  }

  @Override
  public Future<V> remove(K key) {
    return calls.write(() -> map.remove(key));
  }

  @Override
  public Future<Boolean> removeIfPresent(K key, V value) {
    return calls.write(() -> map.removeIfPresent(key, value));
  }

  @Override
  public Future<V> replace(K key, V value) {
    return calls.write(() -> map.replace(key, value));
  }

  @Override
  public Future<V> replace(K key, V value, long ttl) {
    return calls.write(() -> map.replace(key, value, ttl));
  }

  @Override
  public Future<Boolean> replaceIfPresent(K key, V oldValue, V newValue) {
    return calls.write(() -> map.replaceIfPresent(key, oldValue, newValue));
  }

  @Override
  public Future<Boolean> replaceIfPresent(K key, V oldValue, V newValue, long ttl) {
    return calls.write(() -> map.replaceIfPresent(key, oldValue, newValue, ttl));
  }

  @Override
  public Future<Void> clear() {
    return calls.write(map::clear);
  }

  @Override
  public Future<Integer> size() {
    return calls.read(map::size);
  }

  @Override
  public Future<Set<K>> keys() {
    return calls.read(map::keys);
  }

  @Override
  public Future<List<V>> values() {
    return calls.read(map::values);
  }

  @Override
  public Future<Map<K, V>> entries() {
    return calls.read(map::entries);
  }
}
