package io.gossip.config.input;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DidYouMeanTest {
  private static final List<String> KNOWN =
      List.of(
          "name", "join", "tags", "webActions", "web", "probeIntervalMillis", "--name", "agent");

  @ParameterizedTest
  @CsvSource({
    "tag, tags",
    "Name, --name",
    "--nmae, --name",
    "agnt, agent",
    "web-actions, webActions",
    "probeInterval, probeIntervalMillis",
    "seeds, ''",
    "x, ''",
  })
  void suggestsTheIntendedWord(String word, String meant) {
    assertEquals(
        meant.isEmpty() ? "" : "; did you mean " + meant + "?", DidYouMean.hint(word, KNOWN));
  }
}
