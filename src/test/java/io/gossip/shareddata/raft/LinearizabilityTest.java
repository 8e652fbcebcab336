package io.gossip.shareddata.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.FailedAsserts;
import io.gossip.LongSimulation;
import io.gossip.Seeds;
import io.gossip.shareddata.raft.FaultyRun.Mode;
import io.gossip.shareddata.raft.Linearizability.Step;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Maps, counters and locks are linearizable under node and network faults. {@code -Dseeds=2000}
 * runs more seeds, and {@code -Dseed=N} one.
 */
class LinearizabilityTest {
  /** These seeds have found defects. */
  private static final long[] FAILED = {50, 66, 85, 86, 110, 1493, 2722, 3178, 6606, 6807};

  private static Step put(String value, long called, long answered) {
    return new Step("put " + value, called, answered, before -> value);
  }

  private static Step get(String value, long called, long answered) {
    return new Step("get " + value, called, answered, now -> now.equals(value) ? now : null);
  }

  @Test
  void theCheckerAcceptsOnlyLinearizableHistories() {
    assertTrue(
        Linearizability.explains("", List.of(put("a", 1, 5), get("", 2, 3), get("a", 3, 4))));
    assertFalse(
        Linearizability.explains("", List.of(put("a", 1, 5), get("a", 2, 3), get("", 4, 6))));
    assertFalse(Linearizability.explains("", List.of(put("a", 1, 2), get("", 3, 4))));
    Step lost = put("b", 2, Linearizability.OPEN);
    assertTrue(Linearizability.explains("", List.of(put("a", 1, 2), lost, get("b", 8, 9))));
    assertTrue(Linearizability.explains("", List.of(put("a", 1, 2), lost, get("a", 8, 9))));
    assertFalse(
        Linearizability.explains(
            "", List.of(put("a", 1, 2), lost, get("b", 4, 5), get("a", 8, 9))));
  }

  private static LongStream seeds(int slice) {
    return LongStream.concat(
        Seeds.single() ? LongStream.empty() : LongStream.of(FAILED), Seeds.stream(slice));
  }

  @ParameterizedTest
  @EnumSource(names = {"MEMORY", "DURABLE"})
  @LongSimulation
  void allHistoriesAreLinearizable(Mode mode) {
    int[] operations = new int[1];
    List<String> problems =
        seeds(30)
            .mapToObj(
                seed -> {
                  try (var _ = FailedAsserts.watch("seed " + seed)) {
                    FaultyRun run = new FaultyRun(seed, false, mode);
                    String problem = run.problem();
                    operations[0] += run.operations();
                    return problem.isEmpty() ? "" : "seed " + seed + ": " + problem;
                  }
                })
            .filter(problem -> !problem.isEmpty())
            .toList();
    assertEquals(List.of(), problems);
    assertTrue(operations[0] > 100, "only " + operations[0] + " operations");
  }

  @Test
  void aMissingFlushIsCaught() {
    assertTrue(
        LongStream.range(0, 50)
            .mapToObj(seed -> new FaultyRun(seed, false, Mode.UNFLUSHED).problem())
            .anyMatch(problem -> problem.contains("fit no order")));
  }

  /** Shows that the check can fail. */
  @Test
  @LongSimulation
  void aReadFromADeposedLeaderIsCaught() {
    assertTrue(
        LongStream.range(0, 200)
            .mapToObj(seed -> new FaultyRun(seed, true, Mode.MEMORY).problem())
            .anyMatch(problem -> problem.contains("fit no order")));
  }
}
