package io.gossip.integration.cluster.encoding;

import io.gossip.member.Bytes;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.shareddata.ClusterSerializable;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.lang.reflect.InvocationTargetException;
import java.util.Arrays;
import java.util.Objects;

/**
 * Encodes map keys and values. The format is stored and must not change. Anything other than a
 * basic type or a {@link ClusterSerializable} uses Java serialization, whose filter ({@code
 * jdk.serialFilter}) applies.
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
   * The bytes of a key or value.
   *
   * @throws IllegalArgumentException if it cannot be written
   */
  static Bytes encode(Object value) {
    Buffer out = Buffer.buffer();
    if (value instanceof String text) {
      out.appendByte(TEXT).appendString(text);
    } else if (value instanceof Integer number) {
      out.appendByte(INTEGER).appendInt(number);
    } else if (value instanceof Long number) {
      out.appendByte(LONG).appendLong(number);
    } else if (value instanceof Boolean is) {
      out.appendByte(is ? TRUE : FALSE);
    } else if (value instanceof byte[] bytes) {
      out.appendByte(BYTES).appendBytes(bytes);
    } else if (value instanceof ClusterSerializable own) {
      byte[] name = own.getClass().getName().getBytes(java.nio.charset.StandardCharsets.UTF_8);
      out.appendByte(CLUSTER).appendInt(name.length).appendBytes(name);
      Buffer content = Buffer.buffer();
      own.writeToBuffer(content);
      out.appendBuffer(content);
    } else {
      out.appendByte(JAVA).appendBytes(java(value));
    }
    return Bytes.wrap(out.getBytes());
  }

  private static byte[] java(Object value) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
      out.writeObject(value);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "Cannot serialize " + value.getClass().getName() + ": " + e.getMessage(), e);
    }
    return bytes.toByteArray();
  }

  /**
   * What {@link #encode} was given.
   *
   * @throws IllegalStateException if its class is not here or refuses it
   */
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
  public static <T> T decode(Bytes bytes) {
    byte[] all = bytes.toArray();
    Buffer in = Buffer.buffer(all);
    byte[] rest = Arrays.copyOfRange(all, 1, all.length);
    return (T)
        switch (all[0]) {
          case TEXT -> new String(rest, java.nio.charset.StandardCharsets.UTF_8);
          case INTEGER -> (Object) in.getInt(1);
          case LONG -> in.getLong(1);
          case TRUE -> true;
          case FALSE -> false;
          case BYTES -> rest;
          case CLUSTER -> {
            int length = in.getInt(1);
            yield own(in.getString(5, 5 + length), in.getBuffer(5 + length, all.length));
          }
          case JAVA -> java(rest);
          default ->
              throw new IllegalStateException(
                  "Cannot deserialize a map key or value: unknown type tag " + all[0]);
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
    } catch (IllegalStateException unreadable) {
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

  private static Object java(byte[] content) {
    try (ObjectInputStream in =
        new ObjectInputStream(new ByteArrayInputStream(content)) {
          @Override
          protected Class<?> resolveClass(ObjectStreamClass type)
              throws IOException, ClassNotFoundException {
            try {
              return Class.forName(type.getName(), false, loader());
            } catch (ClassNotFoundException e) {
              // Primitive types are no classes that a loader finds.
              return super.resolveClass(type);
            }
          }
        }) {
      return in.readObject();
    } catch (IOException | ClassNotFoundException e) {
      throw new IllegalStateException(
          "Cannot deserialize a map key or value: " + e.getMessage(), e);
    }
  }

  private static ClassLoader loader() {
    ClassLoader application = Thread.currentThread().getContextClassLoader();
    return application == null ? Values.class.getClassLoader() : application;
  }
}
