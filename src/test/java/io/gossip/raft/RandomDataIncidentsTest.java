package io.gossip.raft;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.Seeds;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Compares the health of all members with what the clients of the shared data experience during
 * random incidents. {@code -Dseeds=N} sets the number of runs, and {@code -Dseed=S} repeats one.
 */
@LongSimulation
class RandomDataIncidentsTest {
  private static final int SEEDS = 12;

  @Test
  void healthMatchesWhatTheClientsExperience() {
    Map<IncidentOracle.Rule, Long> checks = new EnumMap<>(IncidentOracle.Rule.class);
    for (int seed : Seeds.stream(SEEDS).mapToInt(Math::toIntExact).toArray()) {
      IncidentRun run = new IncidentRun(seed, checks);
      try {
        run.play();
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError(
            "seed %d after %s: %s".formatted(seed, run.log, e.getMessage()), e);
      }
    }
    System.out.println("Checks: " + checks);
    if (Seeds.defaults()) {
      assertTrue(checks.size() == IncidentOracle.Rule.values().length, checks::toString);
    }
  }
}
