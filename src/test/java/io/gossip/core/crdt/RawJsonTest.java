package io.gossip.core.crdt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RawJsonTest {
  @Test
  void keepsTheTextOfEachField() {
    Map<String, RawJson> fields =
        new RawJson(" { \"a\\u0041\\n\" : [1, {\"}\":-0.50e+3}] , \"b\":null } ").fields();
    assertThat(fields)
        .isEqualTo(Map.of("aA\n", new RawJson("[1, {\"}\":-0.50e+3}]"), "b", new RawJson("null")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "[]",
        "{",
        "{}x",
        "{\"a\"}",
        "{\"a\":}",
        "{\"a\":1,}",
        "{\"a\":01}",
        "{\"a\":nul}",
        "{\"a\":[1,]}",
        "{\"a\":\"\\x\"}",
        "{\"a\":\"\\u00",
        "{\"a\":\"\\u00zz\"}",
        "{\"a\":\"\n\"}"
      })
  void refusesWhatIsNoObject(String text) {
    assertThatIllegalArgumentException().isThrownBy(new RawJson(text)::fields);
  }

  @Test
  void refusesDeepNesting() {
    assertThatIllegalArgumentException().isThrownBy(new RawJson("[".repeat(60_000))::items);
  }
}
