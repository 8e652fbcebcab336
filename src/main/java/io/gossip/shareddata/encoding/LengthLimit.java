package io.gossip.shareddata.encoding;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.member.Bytes;
import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits the length of names and keys for every backend. A longer one that an earlier release has
 * stored stays usable until it is removed, so a call with such a name first looks for it.
 */
public final class LengthLimit {
  static final int MAX_BYTES = 65_536;

  /** Nothing longer is looked for. It is the longest key that 0.8.0 stores by default. */
  private static final int MAX_STORED_BYTES = 8 << 20;

  private LengthLimit() {}

  public static <K, V> Future<AsyncMap<K, V>> map(
      String name, Supplier<Future<AsyncMap<K, V>>> get) {
    return unlessStored("map name", name, get, map -> map.size().map(size -> size > 0));
  }

  public static Future<Counter> counter(String name, Supplier<Future<Counter>> get) {
    return unlessStored("counter name", name, get, counter -> counter.get().map(n -> n != 0));
  }

  /** For what ends by itself: a lock, or an increment that expires. */
  public static <T> Future<T> name(String field, String name, Supplier<Future<T>> call) {
    int bytes = excessiveBytes(name);
    return bytes == 0 ? call.get() : refusal(field, name, bytes);
  }

  /** The type tag of the encoding does not count. */
  static <T> Future<T> key(
      Object key,
      Bytes encoded,
      Function<Bytes, Future<@Nullable Bytes>> read,
      Function<Bytes, Future<T>> call) {
    int bytes = encoded.length() - 1;
    if (bytes <= MAX_BYTES) {
      return call.apply(encoded);
    }
    return bytes > MAX_STORED_BYTES
        ? refusal("map key", key, bytes)
        : read.apply(encoded)
            .compose(value -> value != null ? call.apply(encoded) : refusal("map key", key, bytes));
  }

  private static <T> Future<T> unlessStored(
      String field, String name, Supplier<Future<T>> get, Function<T, Future<Boolean>> stored) {
    int bytes = excessiveBytes(name);
    if (bytes == 0) {
      return get.get();
    }
    return bytes > MAX_STORED_BYTES
        ? refusal(field, name, bytes)
        : get.get()
            .compose(
                found ->
                    stored
                        .apply(found)
                        .compose(
                            is ->
                                is ? Future.succeededFuture(found) : refusal(field, name, bytes)));
  }

  /** The length in UTF-8, or 0 if it is within the limit. */
  private static int excessiveBytes(String name) {
    int bytes = name.length() <= MAX_BYTES / 3 ? 0 : name.getBytes(UTF_8).length;
    return bytes > MAX_BYTES ? bytes : 0;
  }

  private static <T> Future<T> refusal(String field, Object value, int bytes) {
    return Future.failedFuture(
        new IllegalArgumentException(
            field
                + " must be at most "
                + MAX_BYTES
                + " bytes long, was "
                + Excerpt.of(value)
                + " ("
                + bytes
                + " bytes)"));
  }
}
