package io.gossip.isolation;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import io.gossip.member.Bytes;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * {@link JsonFormat} for the application's state values, payloads and request bodies. Its mapper
 * decides only what JSON leaves open: how its own objects are written, and how precisely fractions
 * are read.
 */
public final class UserJson {
  private UserJson() {}

  public static Bytes bytes(@Nullable Object value) {
    return Bytes.wrap(JsonFormat.writeBytes(out -> write(value, out)));
  }

  public static Buffer buffer(Object value) {
    return Buffer.buffer(JsonFormat.writeBytes(out -> write(value, out)));
  }

  /** Replaces {@link String#valueOf(Object)} for a value that may be an object or an array. */
  public static String shown(@Nullable Object value) {
    return value instanceof JsonObject || value instanceof JsonArray
        ? JsonFormat.writeText(out -> write(value, out))
        : String.valueOf(value);
  }

  private static void write(@Nullable Object value, JsonGenerator out) throws IOException {
    JsonValues.write(value, out, UserJson::writeWithMapper);
  }

  /** Encoding to bytes escapes an unpaired surrogate, which the generator would reject. */
  private static void writeWithMapper(Object value, JsonGenerator out) throws IOException {
    out.writeRawValue(Json.encodeToBuffer(value).toString());
  }

  public static JsonObject object(String text) {
    return JsonFormat.expect(JsonObject.class, read(JsonFormat.parser(text)));
  }

  public static JsonObject object(Buffer json) {
    return JsonFormat.expect(JsonObject.class, read(JsonFormat.parser(json.getBytes())));
  }

  public static JsonArray array(Buffer json) {
    return JsonFormat.expect(JsonArray.class, read(JsonFormat.parser(json.getBytes())));
  }

  public static @Nullable Object value(Bytes json) {
    return read(JsonFormat.parser(json.toArray()));
  }

  /** Reads a value that will be written again; see {@link ExactNumbers}. */
  public static @Nullable Object exactValue(Bytes json) {
    return read(new ExactNumbers(JsonFormat.parser(json.toArray())));
  }

  private static @Nullable Object read(JsonParser parser) {
    return JsonFormat.value(new Fractions(parser));
  }

  /** Keeps all digits if the application's mapper does. Otherwise, its amounts would be rounded. */
  private static final class Fractions extends JsonParserDelegate {
    private @Nullable Boolean exact;

    Fractions(JsonParser parser) {
      super(parser);
    }

    @Override
    public Number getNumberValue() throws IOException {
      if (!hasToken(JsonToken.VALUE_NUMBER_FLOAT)) {
        return super.getNumberValue();
      }
      if (exact == null) {
        exact = mapperIsExact();
      }
      try {
        return exact ? getDecimalValue() : super.getNumberValue();
      } catch (NumberFormatException exponentTooLarge) {
        throw new DecodeException(exponentTooLarge.getMessage(), exponentTooLarge);
      }
    }

    /** Asks through Vert.x, because jackson-databind may be absent. */
    private static boolean mapperIsExact() {
      try {
        return Json.decodeValue("0.5") instanceof BigDecimal;
      } catch (DecodeException expectsWrappedValues) {
        return false;
      } catch (NoClassDefFoundError noMapper) {
        // From Vert.x 5.2, the module path has Jackson only if the application requires it.
        return false;
      }
    }
  }
}
