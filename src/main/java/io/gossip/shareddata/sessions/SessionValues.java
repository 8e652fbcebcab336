package io.gossip.shareddata.sessions;

import io.gossip.member.Bytes;
import io.gossip.shareddata.encoding.Values;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.shareddata.ClusterSerializable;
import io.vertx.ext.web.sstore.AbstractSession;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the values of a session like those of a map. The exception is Vert.x's own internal
 * classes, such as the holder of the user: on the module path, only Vert.x Web can instantiate
 * them.
 */
final class SessionValues {
  /** A first byte that {@link Values} does not use. */
  private static final byte VERTX_WEB = 0;

  private SessionValues() {}

  /**
   * Returns the stored bytes if the value is unchanged. Reading and encoding a value again need not
   * give the same bytes.
   */
  static Bytes encode(String key, Object value, @Nullable Bytes stored) {
    Bytes now = encode(key, value);
    return stored != null && (now.equals(stored) || now.equals(encode(key, decode(key, stored))))
        ? stored
        : now;
  }

  /**
   * Checks that a value can be stored and read again.
   *
   * @throws IllegalArgumentException if it cannot
   */
  static void check(String key, Object value, int maxBytes) {
    if (isInternal(value) && !(value instanceof Buffer)) {
      return; // Encoding the holder of the user would detach it from its request.
    }
    Bytes encoded = encode(key, value);
    if (encoded.length() > maxBytes) {
      throw refusal(
          key,
          "its %d bytes exceed maxValueBytes (%d)".formatted(encoded.length(), maxBytes),
          null);
    }
    if (value instanceof ClusterSerializable && !isFromVertx(value)) {
      try {
        Values.decode(encoded);
      } catch (RuntimeException e) {
        throw refusal(key, e.getMessage(), e);
      }
    }
  }

  private static boolean isFromVertx(Object value) {
    return value.getClass().getPackageName().startsWith("io.vertx.");
  }

  private static boolean isInternal(Object value) {
    return value instanceof ClusterSerializable
        && isFromVertx(value)
        && value.getClass().getPackageName().contains(".impl");
  }

  private static Bytes encode(String key, Object value) {
    try {
      return isInternal(value) ? new SingleValue().write(value) : Values.encode(value);
    } catch (RuntimeException e) {
      throw refusal(key, e.getMessage(), e);
    }
  }

  private static IllegalArgumentException refusal(
      String key, @Nullable String reason, @Nullable Throwable cause) {
    return new IllegalArgumentException(
        "Cannot store the session's key " + key + ": " + reason, cause);
  }

  static Object decode(String key, Bytes value) {
    try {
      return value.at(0) == VERTX_WEB ? new SingleValue().read(value) : Values.decode(value);
    } catch (RuntimeException e) {
      throw new IllegalStateException(
          "Cannot read the session's key " + key + ": " + e.getMessage(), e);
    }
  }

  /** Gives access to the encoding of Vert.x Web. */
  private static final class SingleValue extends AbstractSession {
    Bytes write(Object value) {
      Buffer out = Buffer.buffer().appendByte(VERTX_WEB);
      put("", value);
      writeDataToBuffer(out);
      return Bytes.wrap(out.getBytes());
    }

    Object read(Bytes value) {
      readDataFromBuffer(1, Buffer.buffer(value.toArray()));
      return Objects.requireNonNull(get(""));
    }
  }
}
