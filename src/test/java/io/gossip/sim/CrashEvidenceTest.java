package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.LongSimulation;
import io.gossip.Seeds;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every member can tell a crash from a silence, whichever peer has declared the failure. */
@LongSimulation
class CrashEvidenceTest {
  @ParameterizedTest(name = "{0} members, crashed: {1}")
  @CsvSource({"3, true", "7, true", "30, true", "7, false"})
  void onlyACrashIsReportedWithARefusal(int size, boolean crashed) {
    for (long seed : Seeds.stream(10).toArray()) {
      Simulation sim = new Simulation(seed, ProtocolConfig.lan(), Conditions.LAN);
      sim.startFormed(size);
      sim.runFor(40_000);
      String lost = sim.peers().iterator().next().name();
      List<Boolean> refusals = new ArrayList<>();
      sim.watch(
          new Observer() {
            @Override
            public void published(long now, SimPeer peer, MemberEvent event) {
              if (event.type() == MemberEventType.FAILED && event.member().name().equals(lost)) {
                refusals.add(event.evidence().refused());
              }
            }
          });
      if (crashed) {
        sim.crash(lost);
      } else {
        sim.partition(List.of(lost));
      }
      sim.runFor(crashed ? 1_000 : 20_000);
      assertEquals(Collections.nCopies(size - 1, crashed), refusals, "seed " + seed);
    }
  }
}
