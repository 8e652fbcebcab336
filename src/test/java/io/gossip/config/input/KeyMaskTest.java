package io.gossip.config.input;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages hide keys, and show the paths and names that have the length of a key. */
class KeyMaskTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "/tmp/junit-%s/keys",
        "/var/lib/gossip/%s",
        "/opt/shop_eu/PROD/%s/keyring",
        "/srv/OrderService/%s/users",
        "~/.gossip/node%s/keyring.json",
        "conf/production/node%s.yaml",
        "https://example.org/realms/%s"
      })
  void showsAPathOfAnyLength(String format) {
    for (int digits = 1; digits <= 50; digits++) {
      String message = "cannot read " + format.formatted("7".repeat(digits)) + ": no such file";
      assertEquals(message, OptionRule.shown(message));
    }
  }

  @Test
  void showsTheNameOfAnOption() {
    assertEquals("pushPullIntervalMillis", OptionRule.shown("pushPullIntervalMillis"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "MDEyMzQ1Njc4OWFiY2RlZg",
        "q7Xh/2LmZt9KcVb0RyWd4NsE/uJf8GaP",
        "/7Xhq2LmZt9KcVb0RyWd4NsEiuJf8GaP",
        "7qXhqiLmZtoKcVbaRyWdeNsEiuJfuGaP",
        "0123456789abcdef0123456789abcdef",
        "conf/production/node0w=="
      })
  void masksAKeyThatResemblesOtherText(String key) {
    assertMasked(key);
  }

  @ParameterizedTest
  @ValueSource(ints = {16, 32})
  void masksEveryKeyWithPadding(int length) {
    Random random = new Random(length);
    byte[] key = new byte[length];
    for (int i = 0; i < 1_000; i++) {
      random.nextBytes(key);
      assertMasked(Base64.getEncoder().encodeToString(key));
    }
  }

  private static void assertMasked(String key) {
    String mask = "(a string of " + key.length() + " characters)";
    for (String format : new String[] {"%s", "--encrypt=%s", "\"tags.%s\" in conf/a.json"}) {
      assertEquals(format.formatted(mask), OptionRule.shown(format.formatted(key)));
    }
  }
}
