package io.gossip.isolation;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.JsonTokenId;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.EncodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts between Jackson's tokens and the JSON values of Vert.x. The codecs of Vert.x cannot do
 * this, because the library jar has its own, relocated Jackson. Jackson's nesting limits bound the
 * recursion.
 */
final class JsonValues {
  private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

  /** Writes a value for which JSON has no type. */
  interface ObjectWriter {
    void write(Object value, JsonGenerator out) throws IOException;
  }

  private JsonValues() {}

  /** Reads the next value. As in Vert.x, nested objects and arrays are plain maps and lists. */
  static @Nullable Object read(JsonParser in) throws IOException {
    JsonToken first = in.nextToken();
    if (first == JsonToken.START_OBJECT) {
      return new JsonObject(fields(in));
    }
    return first == JsonToken.START_ARRAY ? new JsonArray(items(in)) : current(in);
  }

  private static @Nullable Object current(JsonParser in) throws IOException {
    return switch (in.currentTokenId()) {
      case JsonTokenId.ID_START_OBJECT -> fields(in);
      case JsonTokenId.ID_START_ARRAY -> items(in);
      case JsonTokenId.ID_STRING -> in.getText();
      case JsonTokenId.ID_NUMBER_INT, JsonTokenId.ID_NUMBER_FLOAT -> in.getNumberValue();
      case JsonTokenId.ID_TRUE, JsonTokenId.ID_FALSE -> in.getBooleanValue();
      case JsonTokenId.ID_NULL -> null;
      default -> throw new DecodeException("expected a JSON value");
    };
  }

  private static Map<String, @Nullable Object> fields(JsonParser in) throws IOException {
    // Many objects have only one or two fields.
    Map<String, @Nullable Object> fields = new LinkedHashMap<>(4);
    for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
      in.nextToken();
      fields.put(name, current(in));
    }
    return fields;
  }

  private static List<@Nullable Object> items(JsonParser in) throws IOException {
    List<@Nullable Object> items = new ArrayList<>();
    while (in.nextToken() != JsonToken.END_ARRAY) {
      items.add(current(in));
    }
    return items;
  }

  /** Writes a value as Vert.x does without a mapper. */
  static void write(@Nullable Object value, JsonGenerator out) throws IOException {
    write(value, out, JsonValues::writeVertxType);
  }

  /** Writes maps, lists, strings, booleans and primitive numbers, and delegates other values. */
  static void write(@Nullable Object value, JsonGenerator out, ObjectWriter others)
      throws IOException {
    switch (value) {
      case null -> out.writeNull();
      case String text -> out.writeString(text);
      case Boolean flag -> out.writeBoolean(flag);
      case Integer _, Long _, Short _, Byte _ -> out.writeNumber(((Number) value).longValue());
      case Double number -> out.writeNumber(number);
      case Float number -> out.writeNumber(number);
      case ExactNumbers.Literal number -> out.writeNumber(number.text());
      case JsonObject object -> write(object.getMap(), out, others);
      case JsonArray array -> write(array.getList(), out, others);
      case Map<?, ?> map when hasStringKeys(map) -> {
        out.writeStartObject();
        for (Map.Entry<?, ?> field : map.entrySet()) {
          out.writeFieldName((String) field.getKey());
          write(field.getValue(), out, others);
        }
        out.writeEndObject();
      }
      case List<?> list -> {
        out.writeStartArray();
        for (Object item : list) {
          write(item, out, others);
        }
        out.writeEndArray();
      }
      default -> others.write(value, out);
    }
  }

  private static void writeVertxType(Object value, JsonGenerator out) throws IOException {
    switch (value) {
      case BigInteger number -> out.writeNumber(number);
      case BigDecimal number -> out.writeNumber(number);
      case Number number -> out.writeNumber(number.doubleValue());
      case byte[] bytes -> out.writeString(BASE64.encodeToString(bytes));
      case Buffer buffer -> out.writeString(BASE64.encodeToString(buffer.getBytes()));
      case Instant instant -> out.writeString(instant.toString());
      case Enum<?> constant -> out.writeString(constant.name());
      default ->
          throw new EncodeException("cannot write a " + value.getClass().getName() + " as JSON");
    }
  }

  private static boolean hasStringKeys(Map<?, ?> map) {
    for (Object key : map.keySet()) {
      if (!(key instanceof String)) {
        return false;
      }
    }
    return true;
  }
}
