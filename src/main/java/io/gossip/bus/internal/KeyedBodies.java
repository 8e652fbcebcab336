package io.gossip.bus.internal;

import io.gossip.isolation.UserJson;
import io.gossip.member.Bytes;
import io.gossip.member.internal.LimitExceeded;
import io.gossip.services.keyed.Settings;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageCodec;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the headers and bodies of keyed requests and responses, as specified in the manual. Local
 * requests are encoded too, so that a service behaves the same wherever a key is. Thread-safe.
 */
@NullMarked
public final class KeyedBodies {
  /** A decoded request or response. */
  public record Content(@Nullable Object body, MultiMap headers) {}

  private record Type<T>(
      String name, Class<T> type, Function<T, Buffer> encoder, Function<Buffer, T> decoder) {
    static <T> Type<T> ofText(String name, Class<T> type, Function<String, T> parser) {
      return new Type<>(
          name,
          type,
          value -> Buffer.buffer(value.toString()),
          data -> parser.apply(data.toString()));
    }

    Buffer encode(Object body) {
      return encoder.apply(type.cast(body));
    }
  }

  private static final String NULL = "null";
  private static final String CODEC = "codec:";

  private static final List<Type<?>> TYPES =
      List.of(
          new Type<>("object", JsonObject.class, UserJson::buffer, UserJson::object),
          new Type<>("buffer", Buffer.class, data -> data, Buffer::copy),
          Type.ofText("string", String.class, text -> text),
          new Type<>("array", JsonArray.class, UserJson::buffer, UserJson::array),
          new Type<>("bytes", byte[].class, Buffer::buffer, Buffer::getBytes),
          Type.ofText("int", Integer.class, Integer::valueOf),
          Type.ofText("long", Long.class, Long::valueOf),
          Type.ofText("boolean", Boolean.class, Boolean::valueOf),
          Type.ofText("double", Double.class, Double::valueOf),
          Type.ofText("float", Float.class, Float::valueOf),
          Type.ofText("short", Short.class, Short::valueOf),
          Type.ofText("byte", Byte.class, Byte::valueOf),
          Type.ofText("char", Character.class, text -> text.charAt(0)));

  private final EventBus bus;
  private volatile @Nullable Lookup lookup;

  public KeyedBodies(EventBus bus) {
    this.bus = bus;
  }

  /** Throws {@link IllegalArgumentException} if the body has no codec or is too large. */
  public Bytes encodeRequest(@Nullable Object body, @Nullable String codecName, MultiMap headers) {
    List<Map.Entry<String, String>> entries = headers.entries();
    Buffer out = Buffer.buffer().appendInt(entries.size());
    entries.forEach(entry -> text(text(out, entry.getKey()), entry.getValue()));
    return withBody("request", out, body, codecName);
  }

  /** Throws {@link IllegalArgumentException} if the body has no codec or is too large. */
  public Bytes encodeResponse(@Nullable Object body) {
    return withBody("response", Buffer.buffer().appendInt(0), body, null);
  }

  private Bytes withBody(
      String what, Buffer out, @Nullable Object body, @Nullable String codecName) {
    Type<?> type = codecName == null ? typeOf(body) : null;
    if (body == null && codecName == null) {
      text(out, NULL);
    } else if (body != null && type != null) {
      text(out, type.name).appendBuffer(type.encode(body));
    } else {
      MessageCodec<Object, Object> codec = codec(body, codecName);
      if (codec.systemCodecID() != -1) {
        throw new IllegalArgumentException(
            "the body of a %s must have a built-in type or a registered codec, was %s"
                .formatted(what, body == null ? null : body.getClass().getName()));
      }
      codec.encodeToWire(text(out, CODEC + codec.name()), body);
    }
    if (out.length() > Settings.MAX_PAYLOAD_BYTES) {
      throw new LimitExceeded(what, out.length(), Settings.MAX_PAYLOAD_BYTES);
    }
    return Bytes.wrap(out.getBytes());
  }

  private static @Nullable Type<?> typeOf(@Nullable Object body) {
    for (Type<?> type : TYPES) {
      if (type.type.isInstance(body)) {
        return type;
      }
    }
    return null;
  }

  private static Buffer text(Buffer out, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return out.appendInt(bytes.length).appendBytes(bytes);
  }

  /** Throws a {@link RuntimeException} if the payload is invalid or its codec is not registered. */
  public Content decode(Bytes payload) {
    Reader in = new Reader(Buffer.buffer(payload.toArray()));
    MultiMap headers = MultiMap.caseInsensitiveMultiMap();
    for (int left = in.number(); left > 0; left--) {
      headers.add(in.text(), in.text());
    }
    String name = in.text();
    if (name.equals(NULL)) {
      return new Content(null, headers);
    }
    if (name.startsWith(CODEC)) {
      MessageCodec<Object, Object> codec = codec(null, name.substring(CODEC.length()));
      return new Content(codec.decodeFromWire(in.position, in.data), headers);
    }
    for (Type<?> type : TYPES) {
      if (type.name.equals(name)) {
        return new Content(
            type.decoder.apply(in.data.slice(in.position, in.data.length())), headers);
      }
    }
    throw new IllegalArgumentException("the body must have a known type, was " + name);
  }

  private static final class Reader {
    final Buffer data;
    int position;

    Reader(Buffer data) {
      this.data = data;
    }

    int number() {
      position += Integer.BYTES;
      return data.getInt(position - Integer.BYTES);
    }

    String text() {
      int length = number();
      position += length;
      return data.slice(position - length, position).toString();
    }
  }

  /**
   * Returns the codec that the event bus would use. Vert.x has no API for its registry, and exports
   * the classes of these two public methods to no module, so they are called reflectively.
   */
  @SuppressWarnings("unchecked")
  private MessageCodec<Object, Object> codec(@Nullable Object body, @Nullable String name) {
    try {
      Lookup found = lookup;
      if (found == null) {
        found = Lookup.in(bus.getClass());
        lookup = found;
      }
      Object message = found.createMessage.invoke(bus, true, false, "keyed", null, body, name);
      return (MessageCodec<Object, Object>) found.codec.invoke(message);
    } catch (InvocationTargetException e) {
      throw new IllegalArgumentException(
          name != null || body == null
              ? "codecName must name a codec that is registered on the event bus, was " + name
              : "the body must have a built-in type or a codec that is registered on the event bus,"
                  + " was "
                  + body.getClass().getName(),
          e);
    } catch (ReflectiveOperationException e) {
      throw new UnsupportedOperationException(
          "cannot use the codecs of the event bus; on the module path, pass --add-exports"
              + " io.vertx.core/io.vertx.core.eventbus.impl=io.gossip",
          e);
    }
  }

  private record Lookup(Method createMessage, Method codec) {
    /** Uses the base class, so that the clustered event bus needs no further export. */
    static Lookup in(Class<?> bus) throws NoSuchMethodException {
      if (bus.getSuperclass() != Object.class) {
        return in(bus.getSuperclass());
      }
      Class<?>[] parameters = {
        boolean.class, boolean.class, String.class, MultiMap.class, Object.class, String.class
      };
      Method create = bus.getMethod("createMessage", parameters);
      return new Lookup(create, create.getReturnType().getMethod("codec"));
    }
  }
}
