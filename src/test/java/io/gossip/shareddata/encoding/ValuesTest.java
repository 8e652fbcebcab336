package io.gossip.shareddata.encoding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.member.Bytes;
import io.vertx.core.json.JsonArray;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ValuesTest {
  @Test
  void theStoredFormatDoesNotChange() {
    assertStoredAs("01", "");
    assertStoredAs("0161c3a4", "aä");
    assertStoredAs("02fffffffe", -2);
    assertStoredAs("030000000000000102", 258L);
    assertStoredAs("04", true);
    assertStoredAs("05", false);
    assertStoredAs("0600ff", new byte[] {0, -1});
    String type = "0000001c" + Bytes.ofText("io.vertx.core.json.JsonArray").hex();
    assertStoredAs("07" + type + "00000002" + "5b5d", new JsonArray());
  }

  private static void assertStoredAs(String hex, Object value) {
    assertEquals(hex, Values.encode(value).hex());
    assertTrue(Objects.deepEquals(value, Values.decode(Bytes.ofHex(hex))), hex);
  }
}
