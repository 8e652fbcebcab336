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

  private static Bytes encode(String key, Object value) {
    try {
      String origin = value.getClass().getPackageName();
      return value instanceof ClusterSerializable
              && origin.startsWith("io.vertx.")
              && origin.contains(".impl")
          ? new SingleValue().write(value)
          : Values.encode(value);
    } catch (RuntimeException e) {
      throw new IllegalArgumentException(
          "Cannot store the session's key " + key + ": " + e.getMessage(), e);
    }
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
