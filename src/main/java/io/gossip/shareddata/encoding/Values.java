package io.gossip.shareddata.encoding;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.member.Bytes;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.shareddata.ClusterSerializable;
import java.lang.reflect.InvocationTargetException;
import java.nio.ByteBuffer;
import java.util.Objects;

/**
 * Encodes map keys and values. The format is stored and must not change. Anything other than a
 * basic type or a {@link ClusterSerializable} uses {@link JavaValues}.
 */
public final class Values {
  private static final byte TEXT = 1;
  private static final byte INTEGER = 2;
  private static final byte LONG = 3;
  private static final byte TRUE = 4;
  private static final byte FALSE = 5;
  private static final byte BYTES = 6;
  private static final byte CLUSTER = 7;
  private static final byte JAVA = 8;

  private Values() {}

  /**
   * Encodes a key or value.
   *
   * @throws IllegalArgumentException if it cannot be serialized, or has a class that is not allowed
   */
  public static Bytes encode(Object value) {
    return switch (value) {
      case String text -> tagged(TEXT, text.getBytes(UTF_8));
      case Integer number ->
          tagged(INTEGER, ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
      case Long number -> tagged(LONG, ByteBuffer.allocate(Long.BYTES).putLong(number).array());
      case Boolean is -> tagged(is ? TRUE : FALSE, new byte[0]);
      case byte[] bytes -> tagged(BYTES, bytes);
      case ClusterSerializable own -> {
        byte[] name = own.getClass().getName().getBytes(UTF_8);
        Buffer content = Buffer.buffer();
        own.writeToBuffer(content);
        yield tagged(
            CLUSTER,
            Buffer.buffer()
                .appendInt(name.length)
                .appendBytes(name)
                .appendBuffer(content)
                .getBytes());
      }
      case null, default -> tagged(JAVA, JavaValues.write(value));
    };
  }

  private static Bytes tagged(byte tag, byte[] content) {
    byte[] all = new byte[1 + content.length];
    all[0] = tag;
    System.arraycopy(content, 0, all, 1, content.length);
    return Bytes.wrap(all);
  }

  /**
   * Decodes the result of {@link #encode}.
   *
   * @throws IllegalStateException if its class is missing, is not allowed or rejects the data
   */
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
  public static <T> T decode(Bytes bytes) {
    byte tag = (byte) bytes.at(0);
    Bytes content = bytes.view(1, bytes.length() - 1);
    return (T)
        switch (tag) {
          case TEXT -> content.text();
          case INTEGER -> (Object) ByteBuffer.wrap(content.toArray()).getInt();
          case LONG -> ByteBuffer.wrap(content.toArray()).getLong();
          case TRUE -> true;
          case FALSE -> false;
          case BYTES -> content.toArray();
          case CLUSTER -> {
            Buffer in = Buffer.buffer(content.toArray());
            int nameEnd = Integer.BYTES + in.getInt(0);
            yield own(in.getString(Integer.BYTES, nameEnd), in.getBuffer(nameEnd, in.length()));
          }
          case JAVA -> JavaValues.read(content.toArray(), loader());
          default ->
              throw new IllegalStateException(
                  "Cannot deserialize a map key or value: unknown type tag " + tag);
        };
  }

  /** Returns whether a stored value satisfies a compare-and-set that expects the other value. */
  static boolean matches(Bytes stored, Bytes expected) {
    if (stored.equals(expected)) {
      return true;
    }
    Object value;
    try {
      value = decode(stored);
    } catch (RuntimeException | LinkageError unreadable) {
      // The caller cannot hold an instance of a class that this node cannot load.
      return false;
    }
    // The second test recognizes the value just read even if its class does not override equals.
    return Objects.deepEquals(value, decode(expected)) || encode(value).equals(expected);
  }

  private static ClusterSerializable own(String name, Buffer content) {
    try {
      Class<?> type = Class.forName(name, false, loader());
      ClusterSerializable value =
          type.asSubclass(ClusterSerializable.class).getDeclaredConstructor().newInstance();
      value.readFromBuffer(0, content);
      return value;
    } catch (ClassNotFoundException
        | ClassCastException
        | NoSuchMethodException
        | InstantiationException
        | IllegalAccessException
        | InvocationTargetException e) {
      throw new IllegalStateException("Cannot deserialize an instance of " + name, e);
    }
  }

  private static ClassLoader loader() {
    ClassLoader application = Thread.currentThread().getContextClassLoader();
    return application == null ? Values.class.getClassLoader() : application;
  }
}
