package io.gossip.sim;

import io.gossip.LongSimulation;
import io.gossip.Seeds;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Events arrive and values stay, through starts, pauses, cuts, stops and deployments. */
@LongSimulation
class LifecycleTest {
  static LongStream seeds() {
    // In seed 475, another member's push/pull overtakes a new member's join.
    return Seeds.single()
        ? Seeds.stream(1)
        : LongStream.concat(Seeds.stream(50), LongStream.of(475));
  }

  private static List<LifecycleWorkload> workloads(Simulation sim) {
    return List.of(new EventCalls(sim), new MessageCalls(sim), new ValueCalls(sim));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void whatACallAcceptsIsDone(long seed) {
    Lifecycle lifecycle = new Lifecycle(seed);
    try {
      lifecycle.run(workloads(lifecycle.sim()));
    } catch (AssertionError e) {
      throw new AssertionError(
          "seed " + seed + ": " + e.getMessage() + "\n" + lifecycle.story(), e);
    }
  }
}
