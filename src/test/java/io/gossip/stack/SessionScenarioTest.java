package io.gossip.stack;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.LongSimulation;
import io.gossip.stack.SessionChecks.Outcome;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@LongSimulation
class SessionScenarioTest {
  private static final int RUNS = 3;

  @ParameterizedTest
  @EnumSource
  void itsRuleHoldsWithoutAnExcuse(SessionScenario scenario) {
    for (long seed = 0; seed < RUNS; seed++) {
      Journal journal = scenario.play(seed).journal;
      assertThat(journal.failures()).as("seed " + seed).isEmpty();
      assertThat(journal.sessions.of(scenario.rule, Outcome.HELD)).isGreaterThan(20);
      assertThat(journal.sessions.of(scenario.rule, Outcome.EXCUSED)).isZero();
    }
  }
}
