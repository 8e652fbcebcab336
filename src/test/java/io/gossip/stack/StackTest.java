package io.gossip.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.FailedAsserts;
import io.gossip.LongSimulation;
import io.gossip.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Runs drawn setups and accidents. {@code -Dseeds=2000} runs more, {@code -DfirstSeed=N} others,
 * and {@code -Dseed=N} one, with its story.
 */
class StackTest {
  private static final int SEEDS = 150;

  /** The accidents of a single seed can destroy everything, so a bound needs a sample this big. */
  private static final int SAMPLE = 150;

  @Test
  @LongSimulation
  void theStackKeepsItsPromises() {
    playSeeds(Seeds.stream(SEEDS), StackRun::of);
  }

  @Test
  @LongSimulation
  void theStackKeepsItsPromisesWithoutTheManager() {
    playSeeds(Seeds.stream(SEEDS), StackRun::withoutManager);
  }

  @Test
  @LongSimulation
  void theStackKeepsItsPromisesWithTenTimesTheServices() {
    int count = Math.ceilDiv((int) Seeds.stream(SEEDS).count(), 10);
    playSeeds(Seeds.exactly(count), StackRun::withManyServices);
  }

  private static void playSeeds(LongStream series, LongFunction<StackRun> draw) {
    long[] seeds = series.toArray();
    Summary summary = new Summary();
    List<String> failures = new ArrayList<>();
    for (long seed : seeds) {
      StackRun run;
      try (var _ = FailedAsserts.watch("seed " + seed)) {
        run = draw.apply(seed).play();
      }
      summary.add(run.journal);
      for (String violation : run.journal.failures()) {
        String failure = "seed " + seed + ": " + violation;
        failures.add(failure);
        System.out.println(failure); // A long run would otherwise show it only after an hour.
      }
      if (Seeds.single()) {
        run.journal.story.forEach(System.out::println);
      }
    }
    System.out.println(summary);
    assertEquals("", String.join("\n", failures));
    if (seeds.length >= SAMPLE) {
      summary.assertFewExcuses();
    }
  }

  @Test
  void theManualNamesEveryExcuse() throws IOException {
    String manual =
        Files.readString(Path.of("src/main/asciidoc/durability.adoc"))
            + Files.readString(Path.of("src/main/asciidoc/internals/simulation.adoc"));
    for (Fate fate : Fate.values()) {
      if (fate.excused()) {
        assertThat(manual.toUpperCase(Locale.ROOT).replaceAll("[ -]", "_"))
            .contains("|" + fate + "_|");
      }
    }
  }
}
