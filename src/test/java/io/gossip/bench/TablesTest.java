package io.gossip.bench;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TablesTest {
  private static final String PAGE =
      """
      // bench joins: ours theirs
      .An older run
      [cols="2,1,1"]
      |===
      |Measurement |Ours |Theirs

      // time / 1000
      |Join, s |9 |9
      // p99 of each
      |One member, ms |9 |9
      |Failed joins
      |===

      // bench other: ours
      [cols="2,1"]
      |===
      |Measurement |Ours

      |Failed joins |9
      |===
      """;

  @TempDir private Path results;

  @BeforeEach
  void measure() throws IOException {
    Samples samples = new Samples(results);
    DoubleStream.of(300, 120, 250).forEach(millis -> samples.add("ours", "time", millis));
    DoubleStream.of(Samples.TIMEOUT, 1_500, 2_500)
        .forEach(millis -> samples.add("theirs", "time", millis));
    IntStream.rangeClosed(1, 2_000).forEach(millis -> samples.add("ours", "each", millis));
    DoubleStream.of(0, 0).forEach(count -> samples.add("ours", "Failed joins", count));
    DoubleStream.of(1, 2).forEach(count -> samples.add("theirs", "Failed joins", count));
    Files.writeString(results.resolve("run.txt"), "commit 1234, Theirs 2.0\nbaseline 0.1\n");
  }

  @Test
  void publishingReplacesOnlyTheCaptionAndTheCellsOfOneBenchmark() throws IOException {
    String expected =
        PAGE.replace(".An older run", ".commit 1234, Theirs 2.0")
            .replace("|Join, s |9 |9", "|Join, s |0.25 (0.12–0.30) |2.5 (1.5–timeout)")
            .replace("|One member, ms |9 |9", "|One member, ms |1,980 |-")
            .replace("|Failed joins\n", "|Failed joins |0 |1.5 (1.0–2.0)\n");

    assertEquals(expected, Tables.publish(PAGE, "joins", results));
    assertEquals(expected, Tables.publish(expected, "joins", results));
  }

  @Test
  void aRunThatLacksARowOrAColumnIsNotPublished() {
    assertRefused(PAGE.replace("// time", "// age"), "the run has no samples named \"age\"");
    assertRefused(PAGE.replace("ours theirs", "ours third"), "the run has no samples of [third]");
  }

  @Test
  void aFailedRunIsNotPublished() throws IOException {
    Files.delete(results.resolve("run.txt"));

    assertRefused(PAGE, results + " has no run that succeeded");
  }

  @Test
  void aRunOfUncommittedCodeIsNotPublished() throws IOException {
    Files.writeString(results.resolve("run.txt"), "commit 1234-dirty\n");

    assertRefused(PAGE, results + " is from code that was not committed");
  }

  @Test
  void aBenchmarkWithoutATableIsRefused() {
    assertRefused("= Benchmarks\n", "the page has no table of \"joins\"");
  }

  private void assertRefused(String page, String message) {
    assertThatThrownBy(() -> Tables.publish(page, "joins", results)).hasMessage(message);
  }
}
