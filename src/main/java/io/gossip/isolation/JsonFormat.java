package io.gossip.isolation;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.gossip.member.Bytes;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.EncodeException;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the JSON that the library stores, serves and exchanges, as a Vert.x with default
 * settings does. Throws {@link DecodeException} and {@link EncodeException}.
 *
 * <p>{@code JsonObject.encode()}, {@code toString()} and the parsing constructors use the
 * application's mapper, which may indent, omit or convert values. For values that come from the
 * application, see {@link UserJson}.
 *
 * <p>The build relocates Jackson, so the application's version and global limits do not apply.
 * Never pass a Jackson object to Vert.x.
 */
public final class JsonFormat {
  private static final JsonFactory FACTORY =
      new JsonFactoryBuilder().enable(JsonReadFeature.ALLOW_JAVA_COMMENTS).build();

  /** Writes one value. */
  interface Content {
    void writeTo(JsonGenerator out) throws IOException;
  }

  private JsonFormat() {}

  /** Encodes a value on one line. */
  public static String text(@Nullable Object value) {
    return writeText(out -> JsonValues.write(value, out));
  }

  public static String indented(Object value) {
    return writeText(out -> JsonValues.write(value, out.useDefaultPrettyPrinter()));
  }

  /** Encodes a value on one line, in ASCII, for a stream whose encoding is unknown. */
  public static String ascii(@Nullable Object value) {
    return writeText(out -> JsonValues.write(value, escaping(out)));
  }

  public static String indentedAscii(Object value) {
    return writeText(out -> JsonValues.write(value, escaping(out).useDefaultPrettyPrinter()));
  }

  private static JsonGenerator escaping(JsonGenerator out) {
    return out.setHighestNonEscapedChar(0x7f);
  }

  public static Bytes bytes(@Nullable Object value) {
    return Bytes.wrap(writeBytes(out -> JsonValues.write(value, out)));
  }

  public static Buffer buffer(Object value) {
    return Buffer.buffer(writeBytes(out -> JsonValues.write(value, out)));
  }

  static String writeText(Content content) {
    StringWriter text = new StringWriter();
    try (JsonGenerator out = FACTORY.createGenerator(text)) {
      content.writeTo(out);
    } catch (IOException e) {
      throw new EncodeException(e.getMessage(), e);
    }
    return text.toString();
  }

  static byte[] writeBytes(Content content) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator out = FACTORY.createGenerator(bytes)) {
      content.writeTo(out);
    } catch (IOException e) {
      throw new EncodeException(e.getMessage(), e);
    }
    return bytes.toByteArray();
  }

  public static JsonObject object(String text) {
    return expect(JsonObject.class, value(text));
  }

  public static JsonObject object(Bytes bytes) {
    return expect(JsonObject.class, value(parser(bytes.toArray())));
  }

  /** Reads an object that may contain the application's values; see {@link ExactNumbers}. */
  public static JsonObject exactObject(String text) {
    return expect(JsonObject.class, value(new ExactNumbers(parser(text))));
  }

  public static @Nullable Object value(String text) {
    return value(parser(text));
  }

  /** Reads the parser's only value, and closes the parser. */
  public static @Nullable Object value(JsonParser parser) {
    try (parser) {
      Object value = JsonValues.read(parser);
      if (parser.nextToken() != null) {
        throw new DecodeException("unexpected content after the JSON value");
      }
      return value;
    } catch (IOException e) {
      throw new DecodeException(e.getMessage(), e);
    }
  }

  public static JsonParser parser(String text) {
    try {
      return FACTORY.createParser(text);
    } catch (IOException e) {
      throw new DecodeException(e.getMessage(), e);
    }
  }

  static JsonParser parser(byte[] bytes) {
    try {
      return FACTORY.createParser(bytes);
    } catch (IOException e) {
      throw new DecodeException(e.getMessage(), e);
    }
  }

  static <T> T expect(Class<T> type, @Nullable Object value) {
    if (!type.isInstance(value)) {
      throw new DecodeException(
          "the JSON value must be a %s, was %s"
              .formatted(
                  type.getSimpleName(), value == null ? null : value.getClass().getSimpleName()));
    }
    return type.cast(value);
  }
}
