package io.gossip.testing;

import static java.util.stream.Collectors.toMap;

import io.gossip.member.Bytes;
import io.gossip.shareddata.encoding.EncodedMap;
import io.gossip.shareddata.encoding.Values;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.shareddata.AsyncMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps encoded entries in a local map of Vert.x. That map alone would share the objects with the
 * application, and hide both a forgotten {@code put} and a value that cannot be serialized.
 */
@NullMarked
final class FakeMap<K, V> extends EncodedMap<K, V> {
  private final FakeData data;
  private final AsyncMap<Buffer, Buffer> map;

  FakeMap(FakeData data, AsyncMap<Buffer, Buffer> map) {
    this.data = data;
    this.map = map;
  }

  @Override
  public Future<@Nullable Bytes> getBytes(Bytes key) {
    return value(() -> map.get(buffer(key)));
  }

  @Override
  public Future<Void> putBytes(Bytes key, Bytes value, long ttl) {
    Buffer k = buffer(key);
    Buffer v = buffer(value);
    return data.call(() -> ttl > 0 ? map.put(k, v, ttl) : map.put(k, v));
  }

  @Override
  public Future<@Nullable Bytes> putBytesIfAbsent(Bytes key, Bytes value, long ttl) {
    Buffer k = buffer(key);
    Buffer v = buffer(value);
    return value(() -> ttl > 0 ? map.putIfAbsent(k, v, ttl) : map.putIfAbsent(k, v));
  }

  @Override
  public Future<@Nullable Bytes> removeBytes(Bytes key) {
    return value(() -> map.remove(buffer(key)));
  }

  @Override
  public Future<Attempt> removeBytesIf(Bytes key, Bytes expected) {
    return attempt(key, () -> map.removeIfPresent(buffer(key), buffer(expected)));
  }

  @Override
  public Future<@Nullable Bytes> replaceBytes(Bytes key, Bytes value, long ttl) {
    Buffer k = buffer(key);
    Buffer v = buffer(value);
    return value(() -> ttl > 0 ? map.replace(k, v, ttl) : map.replace(k, v));
  }

  @Override
  public Future<Attempt> replaceBytesIf(Bytes key, Bytes expected, Bytes value, long ttl) {
    Buffer k = buffer(key);
    Buffer old = buffer(expected);
    Buffer v = buffer(value);
    return attempt(
        key,
        () -> ttl > 0 ? map.replaceIfPresent(k, old, v, ttl) : map.replaceIfPresent(k, old, v));
  }

  @Override
  public Future<Void> clear() {
    return data.call(map::clear);
  }

  @Override
  public Future<Integer> size() {
    return data.call(map::size);
  }

  @Override
  public Future<Map<K, V>> entries() {
    return data.call(map::entries)
        .map(
            all ->
                all.entrySet().stream()
                    .collect(
                        toMap(
                            entry -> Values.<K>decode(bytes(entry.getKey())),
                            entry -> Values.<V>decode(bytes(entry.getValue())),
                            (first, second) -> second)));
  }

  private Future<@Nullable Bytes> value(Supplier<Future<Buffer>> operation) {
    return data.call(operation).map(FakeMap::bytesOrNull);
  }

  private Future<Attempt> attempt(Bytes key, Supplier<Future<Boolean>> write) {
    return data.call(
        () ->
            write
                .get()
                .compose(
                    applied ->
                        map.get(buffer(key)).map(now -> new Attempt(applied, bytesOrNull(now)))));
  }

  private static Buffer buffer(Bytes bytes) {
    return Buffer.buffer(bytes.toArray());
  }

  private static Bytes bytes(Buffer buffer) {
    return Bytes.wrap(buffer.getBytes());
  }

  private static @Nullable Bytes bytesOrNull(@Nullable Buffer buffer) {
    return buffer == null ? null : bytes(buffer);
  }
}
