package io.gossip.bus.internal;

import io.vertx.core.json.JsonObject;
import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The body of a local message, which is encoded from an immutable value when it is first accessed.
 * Consumers and interceptors get an ordinary JSON object. If none of them has accessed it, the
 * library's own receiver takes the value, so that its payload never passes through Base64.
 */
@NullMarked
final class DeferredJson<T> extends JsonObject {
  private final Entries<T> entries;

  DeferredJson(T value, Function<T, JsonObject> encoder) {
    this(new Entries<>(value, encoder));
  }

  private DeferredJson(Entries<T> entries) {
    super(entries);
    this.entries = entries;
  }

  /** Returns the value of a received body, or null if the body must be decoded. */
  static <T> @Nullable T valueOf(@Nullable Object body, Class<T> type) {
    return body instanceof JsonObject json
            && json.getMap() instanceof Entries<?> deferred
            && deferred.untouched()
            && type.isInstance(deferred.value)
        ? type.cast(deferred.value)
        : null;
  }

  /** The event bus delivers this copy. An instance of a subclass would equal no other object. */
  @Override
  public JsonObject copy() {
    return entries.untouched()
        ? new JsonObject(new Entries<>(entries.value, entries.encoder))
        : super.copy();
  }

  private static final class Entries<T> extends AbstractMap<String, Object> {
    final T value;
    final Function<T, JsonObject> encoder;
    private volatile @Nullable Map<String, Object> encoded;

    Entries(T value, Function<T, JsonObject> encoder) {
      this.value = value;
      this.encoder = encoder;
    }

    boolean untouched() {
      return encoded == null;
    }

    @Override
    public Set<Entry<String, Object>> entrySet() {
      return encoded().entrySet();
    }

    @Override
    public @Nullable Object put(String key, @Nullable Object field) {
      return encoded().put(key, field);
    }

    private synchronized Map<String, Object> encoded() {
      Map<String, Object> fields = encoded;
      if (fields == null) {
        fields = encoder.apply(value).getMap();
        encoded = fields;
      }
      return fields;
    }
  }
}
