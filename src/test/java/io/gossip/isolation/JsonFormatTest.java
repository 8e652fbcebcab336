package io.gossip.isolation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.member.Bytes;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.EncodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The released format is that of an unconfigured Vert.x. For mappers, see src/it/configured. */
class JsonFormatTest {
  private static final JsonObject ALL_TYPES =
      new JsonObject()
          .put("text", "é\n\"\ud83d\ude00\ud83d")
          .put("empty", JsonArray.of("", List.of(), Map.of(), null))
          .put("numbers", JsonArray.of(1, Long.MAX_VALUE, 0.1f, 1e21, new BigDecimal("1.10")))
          .put("small", JsonArray.of((byte) -1, (short) 2, -0.0, Double.NaN, new AtomicLong(3)))
          .put("large", BigInteger.TEN.pow(30))
          .put("nested", Map.of("a", List.of(JsonObject.of("b", false, "c", null))))
          .put("binary", JsonArray.of(new byte[] {-1, -2}, Buffer.buffer("a")))
          .put("others", JsonArray.of(true, Instant.EPOCH, DayOfWeek.MONDAY));

  @Test
  void writesTheSameBytesAsVertx() {
    assertEquals(ALL_TYPES.encode(), JsonFormat.text(ALL_TYPES));
    assertEquals(ALL_TYPES.encodePrettily(), JsonFormat.indented(ALL_TYPES));
    assertEquals(ALL_TYPES.toBuffer(), JsonFormat.buffer(ALL_TYPES));
    assertEquals(ALL_TYPES.toBuffer(), UserJson.buffer(ALL_TYPES));
    assertEquals(ALL_TYPES.toString(), UserJson.shown(ALL_TYPES));
  }

  @Test
  void readsTheSameTypesAsVertx() {
    String text = "/* comment */ " + ALL_TYPES.toBuffer();
    Map<String, Object> expected = new JsonObject(text).getMap();
    assertEquals(expected, JsonFormat.object(text).getMap());
    assertEquals(expected, JsonFormat.object(Bytes.ofText(text)).getMap());
    assertEquals(expected, UserJson.object(Buffer.buffer(text)).getMap());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "null", "1", "[]", "{", "{} {}", "{\"a\":[1", "{\"a\":}"})
  void rejectsAnythingButOneObject(String text) {
    assertThrows(DecodeException.class, () -> JsonFormat.object(text));
    assertThrows(DecodeException.class, () -> UserJson.object(Buffer.buffer(text)));
  }

  @Test
  void rejectsDeepNestingAndUnknownTypes() {
    assertThrows(DecodeException.class, () -> JsonFormat.value("[".repeat(100_000)));
    assertThrows(EncodeException.class, () -> JsonFormat.text(List.of(new Object())));
  }

  @Test
  void rejectsAValueThatContainsItself() {
    JsonArray cycle = new JsonArray();
    cycle.add(cycle);
    assertThrows(EncodeException.class, () -> UserJson.bytes(cycle));
  }
}
