package io.gossip.shareddata.encoding;

import io.gossip.member.Bytes;
import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Implements the contract of Vert.x' local map on a backend that stores and compares bytes: it
 * encodes keys and values, validates keys and TTLs, and makes compare-and-set follow {@code
 * equals}.
 *
 * <p>A backend completes its futures on the caller's context, whose class loader decodes values.
 */
public abstract class EncodedMap<K, V> implements AsyncMap<K, V> {
  /** The TTL that a backend receives for an entry that never expires. */
  static final long NO_TTL = 0;

  private static final String UNCHANGED = "The call has changed nothing";
  private static final String REMOVED = "The entry was removed";
  private static final String REPLACED = "The new value was stored";

  /**
   * The result of a conditional write.
   *
   * @param current if it was not applied, the entry's value at some point during the call, or null
   *     if there was no entry
   */
  public record Attempt(boolean applied, @Nullable Bytes current) {}

  protected final String name;

  protected EncodedMap(String name) {
    this.name = name;
  }

  /**
   * Passes each key and value to the consumer, whose exception fails the result.
   *
   * @param withValues if false, any value may be passed
   */
  protected abstract Future<Void> list(boolean withValues, BiConsumer<Bytes, Bytes> each);

  public abstract Future<@Nullable Bytes> getBytes(Bytes key);

  public abstract Future<Void> putBytes(Bytes key, Bytes value, long ttl);

  public abstract Future<@Nullable Bytes> putBytesIfAbsent(Bytes key, Bytes value, long ttl);

  public abstract Future<@Nullable Bytes> removeBytes(Bytes key);

  public abstract Future<Attempt> removeBytesIf(Bytes key, Bytes expected);

  public abstract Future<@Nullable Bytes> replaceBytes(Bytes key, Bytes value, long ttl);

  public abstract Future<Attempt> replaceBytesIf(Bytes key, Bytes expected, Bytes value, long ttl);

  @Override
  public final Future<V> get(K key) {
    return withKey(key, this::getBytes).map(found -> decode(key, found, UNCHANGED));
  }

  @Override
  public final Future<Void> put(K key, V value) {
    return store(key, value, NO_TTL);
  }

  @Override
  public final Future<Void> put(K key, V value, long ttl) {
    return store(key, value, checkTtl(ttl));
  }

  @Override
  public final Future<V> putIfAbsent(K key, V value) {
    return storeIfAbsent(key, value, NO_TTL);
  }

  @Override
  public final Future<V> putIfAbsent(K key, V value, long ttl) {
    return storeIfAbsent(key, value, checkTtl(ttl));
  }

  @Override
  public final Future<V> remove(K key) {
    return withKey(key, this::removeBytes).map(found -> decode(key, found, REMOVED));
  }

  @Override
  public final Future<Boolean> removeIfPresent(K key, V value) {
    Bytes expected = Values.encode(value);
    return withKey(
        key,
        encoded -> compareAndSet(expected, expected, stored -> removeBytesIf(encoded, stored)));
  }

  @Override
  public final Future<V> replace(K key, V value) {
    return replaceAny(key, value, NO_TTL);
  }

  @Override
  public final Future<V> replace(K key, V value, long ttl) {
    return replaceAny(key, value, checkTtl(ttl));
  }

  @Override
  public final Future<Boolean> replaceIfPresent(K key, V old, V value) {
    return replaceIfEqual(key, old, value, NO_TTL);
  }

  @Override
  public final Future<Boolean> replaceIfPresent(K key, V old, V value, long ttl) {
    return replaceIfEqual(key, old, value, checkTtl(ttl));
  }

  @Override
  public final Future<Set<K>> keys() {
    Set<K> keys = new HashSet<>();
    return list(false, (key, _) -> keys.add(decodeKey(key))).map(keys);
  }

  @Override
  public final Future<List<V>> values() {
    return entries().map(all -> new ArrayList<>(all.values()));
  }

  @Override
  public final Future<Map<K, V>> entries() {
    Map<K, V> entries = new HashMap<>();
    return list(
            true,
            (encodedKey, value) -> {
              K key = decodeKey(encodedKey);
              entries.put(key, decode(key, value, UNCHANGED));
            })
        .map(entries);
  }

  private <T> Future<T> withKey(K key, Function<Bytes, Future<T>> call) {
    return LengthLimit.key(key, Values.encode(key), this::getBytes, call);
  }

  private Future<Void> store(K key, V value, long ttl) {
    Bytes bytes = Values.encode(value);
    return withKey(key, encoded -> putBytes(encoded, bytes, ttl));
  }

  private Future<V> storeIfAbsent(K key, V value, long ttl) {
    Bytes bytes = Values.encode(value);
    return withKey(key, encoded -> putBytesIfAbsent(encoded, bytes, ttl))
        .map(found -> decode(key, found, UNCHANGED));
  }

  private Future<V> replaceAny(K key, V value, long ttl) {
    Bytes bytes = Values.encode(value);
    return withKey(key, encoded -> replaceBytes(encoded, bytes, ttl))
        .map(found -> decode(key, found, REPLACED));
  }

  private Future<Boolean> replaceIfEqual(K key, V old, V value, long ttl) {
    Bytes expected = Values.encode(old);
    Bytes bytes = Values.encode(value);
    return withKey(
        key,
        encoded ->
            compareAndSet(
                expected, expected, stored -> replaceBytesIf(encoded, stored, bytes, ttl)));
  }

  /**
   * Equal values can have different encodings, so a write that finds an equal value is retried with
   * the stored bytes. A further retry is needed only if another writer succeeded in between.
   */
  private static Future<Boolean> compareAndSet(
      Bytes expected, Bytes candidate, Function<Bytes, Future<Attempt>> write) {
    return write
        .apply(candidate)
        .compose(
            attempt -> {
              Bytes current = attempt.current();
              if (attempt.applied() || current == null || !Values.matches(current, expected)) {
                return Future.succeededFuture(attempt.applied());
              }
              return compareAndSet(expected, current, write);
            });
  }

  /** Throws instead of failing the future, as the local map does. */
  private static long checkTtl(long ttl) {
    if (ttl < 1) {
      throw new IllegalArgumentException("ttl must be at least 1 ms, was " + ttl);
    }
    return ttl;
  }

  /**
   * Decodes the value that a call has found.
   *
   * @param effect what the call has done to the entry, which a failure here does not undo
   */
  private @Nullable V decode(K key, @Nullable Bytes value, String effect) {
    try {
      return value == null ? null : Values.decode(value);
    } catch (RuntimeException | LinkageError e) {
      throw unreadable("the value of key " + Excerpt.of(key), effect, e);
    }
  }

  private K decodeKey(Bytes key) {
    try {
      return Values.decode(key);
    } catch (RuntimeException | LinkageError e) {
      throw unreadable("a key", UNCHANGED, e);
    }
  }

  private IllegalStateException unreadable(String what, String effect, Throwable cause) {
    return new IllegalStateException(
        "Cannot read %s in map %s. %s. %s"
            .formatted(
                what,
                Excerpt.of(name),
                effect,
                cause instanceof IllegalStateException ? cause.getMessage() : cause),
        cause);
  }
}
