package io.gossip.stack;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.LongSimulation;
import io.gossip.stack.SessionChecks.Outcome;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@LongSimulation
class SessionFaultTest {
  private static final int MAX_RUNS = 10;

  @ParameterizedTest
  @EnumSource
  void aKnownFaultStillBreaksItsRule(SessionFault fault) {
    int broken = 0;
    for (long seed = 0; seed < MAX_RUNS && broken == 0; seed++) {
      Journal journal = fault.play(seed).journal;
      assertThat(journal.failures()).as("seed " + seed).isEmpty();
      broken = journal.sessions.of(fault.rule, Outcome.BROKEN);
    }
    assertThat(broken)
        .as("violations of %s; if it is fixed, delete %s", fault.rule, fault)
        .isPositive();
  }
}
