package io.gossip.config.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonTextTest {
  @Test
  void parsesAsVertxDoes() {
    String json = "{\"a\": [1, 2.5, null, {\"b\": true}], /* c */ \"d\": \"e\"} // f";
    assertEquals(new JsonObject(json), JsonText.object(json));
    assertEquals(new JsonArray("[{\"a\":1}]"), JsonText.array("[{\"a\":1}]"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{`n\"a\": 1,`n\"a\": 2} | line 3, column 4: duplicate field \"a\"",
        "{\"b\": {\"a\": 1, \"a\": 2}} | line 1, column 19: duplicate field \"a\"",
        "{\"a\": 1`n\"b\": 2} | line 2, column 1: Unexpected character",
        "{\"a\": | line 1, column 6: Unexpected end-of-input",
        "{\"a\": NaN} | line 1, column 10: Non-standard token 'NaN' is not a valid JSON value",
        "{\"a\": [{\"b\": -1e999}]} | a number with a fraction or an exponent must be between",
        "{} {} | unexpected content after the JSON value",
        "[] | must be a JSON object, was an array",
        "\"a\" | must be a JSON object, was the string \"a\"",
        " `` | is empty",
      })
  void anErrorNamesItsLineAndColumn(String json, String message) {
    String text = json.replace("`n", "\n");
    String actual =
        assertThrows(IllegalArgumentException.class, () -> JsonText.object(text)).getMessage();
    assertTrue(actual.startsWith(message), actual);
    assertFalse(actual.contains("Source"), actual);
  }

  @Test
  void aLimitErrorOmitsTheParsersOwnSetting() {
    String deep = "[".repeat(1_001);
    String message =
        assertThrows(IllegalArgumentException.class, () -> JsonText.array(deep)).getMessage();
    assertTrue(message.endsWith("exceeds the maximum allowed (1000)"), message);
  }

  @Test
  void errorsDoNotQuotePartsOfAKey() {
    String key = "MDEyMzQ1Njc4OWFiY2RlZg==";
    for (String json : new String[] {"[" + key + "]", key, "\"" + key + "\"", "{\"a\":" + key}) {
      String message =
          assertThrows(IllegalArgumentException.class, () -> JsonText.array(json)).getMessage();
      assertFalse(message.contains(key.substring(0, 5)), message);
    }
  }
}
