package io.gossip.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.gossip.LongSimulation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A seed of {@link StackTest} reproduces a failure only if it determines the whole run. */
class DeterminismTest {
  @Test
  @LongSimulation
  void theSameSeedGivesTheSameTrace() {
    List<String> traces = new ArrayList<>();
    for (long seed = 2; seed < 6; seed++) {
      String trace = StackRun.of(seed).play().trace();
      assertEquals(trace, StackRun.of(seed).play().trace(), "seed " + seed);
      traces.forEach(other -> assertNotEquals(other, trace));
      traces.add(trace);
    }
  }
}
