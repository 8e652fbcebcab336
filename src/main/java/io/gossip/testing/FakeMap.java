package io.gossip.testing;

import io.gossip.member.Bytes;
import io.gossip.shareddata.encoding.EncodedMap;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps entries encoded. Sharing the objects with the application would hide both a forgotten
 * {@code put} and a value that cannot be serialized.
 */
@NullMarked
final class FakeMap<K, V> extends EncodedMap<K, V> {
  /** A value, and the time on the fake's clock at which it expires. */
  record Stored(Bytes value, long expiry) {}

  private final FakeData data;

  /** Used on the data's context. An expired entry stays until a call finds it. */
  private final Map<Bytes, Stored> entries;

  FakeMap(FakeData data, String name, Map<Bytes, Stored> entries) {
    super(name);
    this.data = data;
    this.entries = entries;
  }

  @Override
  public Future<@Nullable Bytes> getBytes(Bytes key) {
    return update(key, _ -> false, null, 0);
  }

  @Override
  public Future<Void> putBytes(Bytes key, Bytes value, long ttl) {
    return update(key, _ -> true, value, ttl).mapEmpty();
  }

  @Override
  public Future<@Nullable Bytes> putBytesIfAbsent(Bytes key, Bytes value, long ttl) {
    return update(key, Objects::isNull, value, ttl);
  }

  @Override
  public Future<@Nullable Bytes> removeBytes(Bytes key) {
    return update(key, _ -> true, null, 0);
  }

  @Override
  public Future<Attempt> removeBytesIf(Bytes key, Bytes expected) {
    return attempt(key, expected, null, 0);
  }

  @Override
  public Future<@Nullable Bytes> replaceBytes(Bytes key, Bytes value, long ttl) {
    return update(key, Objects::nonNull, value, ttl);
  }

  @Override
  public Future<Attempt> replaceBytesIf(Bytes key, Bytes expected, Bytes value, long ttl) {
    return attempt(key, expected, value, ttl);
  }

  @Override
  public Future<Void> clear() {
    return data.call(
        () -> {
          entries.clear();
          return Future.succeededFuture();
        });
  }

  @Override
  public Future<Integer> size() {
    return unexpired().map(Map::size);
  }

  @Override
  protected Future<Void> list(boolean withValues, BiConsumer<Bytes, Bytes> each) {
    return unexpired()
        .map(
            all -> {
              all.forEach((key, stored) -> each.accept(key, stored.value));
              return null;
            });
  }

  private Future<Map<Bytes, Stored>> unexpired() {
    return data.call(
        () -> {
          long now = data.now();
          entries.values().removeIf(stored -> stored.expiry <= now);
          return Future.succeededFuture(Map.copyOf(entries));
        });
  }

  private Future<Attempt> attempt(Bytes key, Bytes expected, @Nullable Bytes value, long ttl) {
    return update(key, expected::equals, value, ttl)
        .map(previous -> new Attempt(expected.equals(previous), previous));
  }

  /** Writes a value, or removes the entry for null, if the previous value fits. Returns that. */
  private Future<@Nullable Bytes> update(
      Bytes key, Predicate<@Nullable Bytes> fits, @Nullable Bytes value, long ttl) {
    return data.call(
        () -> {
          long now = data.now();
          Stored stored = entries.computeIfPresent(key, (_, old) -> old.expiry <= now ? null : old);
          Bytes previous = stored == null ? null : stored.value;
          if (fits.test(previous)) {
            long expiry = ttl == 0 || ttl > Long.MAX_VALUE - now ? Long.MAX_VALUE : now + ttl;
            entries.compute(key, (_, _) -> value == null ? null : new Stored(value, expiry));
          }
          return Future.succeededFuture(previous);
        });
  }
}
