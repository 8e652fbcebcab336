package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.MemberState;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChurnTest {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void allPodsAreDetectedAndNoOtherMemberIsDeclaredFailed(boolean silent) {
    Fault.Churn churn = new Fault.Churn(1_000, 20, 500, 2_000, silent);
    Scenario scenario =
        new Scenario(
            "churn",
            5,
            60_000,
            180_000,
            ProtocolConfig.lan(),
            Conditions.LAN,
            List.of(churn),
            false);
    ScenarioRun run = new ScenarioRun(scenario, 1);
    Outcome outcome = run.run(passed -> {});
    assertEquals(0, outcome.wrongDeaths());
    assertEquals(0, outcome.missedDeaths());
    assertEquals(20, run.simulation().peer("peer-0").peer().counts().failed());
    assertTrue(run.simulation().agreed());
  }

  @Test
  void onlyAPodWhoseAddressRefusesIsDetectedWithoutSuspicion() {
    for (boolean silent : new boolean[] {false, true}) {
      Simulation sim = new Simulation(1, ProtocolConfig.lan(), Conditions.LAN);
      sim.startFormed(5);
      sim.churn(new Fault.Churn(0, 1, 0, 5_000, silent));
      sim.runFor(5_500);
      assertEquals(!silent, sim.peer("peer-0").stateOf("pod-0") == MemberState.DEAD);
    }
  }
}
