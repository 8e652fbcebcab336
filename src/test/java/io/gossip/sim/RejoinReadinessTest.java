package io.gossip.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Seeds;
import io.gossip.core.protocol.ProtocolConfig;
import org.junit.jupiter.api.Test;

/** A member that returns after a leave is ready at once, although it already lists its seeds. */
class RejoinReadinessTest {
  @Test
  void aMemberIsReadyWithinASecondOfItsRejoin() {
    for (long seed = Seeds.first(); seed < Seeds.first() + 10; seed++) {
      Simulation sim = new Simulation(seed, ProtocolConfig.lan(), Conditions.LAN);
      String first = sim.start("a").address().toString();
      SimPeer returning = sim.start("b", first);
      sim.start("c", first);
      sim.runFor(10_000);
      sim.leave("b");
      sim.runFor(25_000);
      assertThat(returning.peer().notReady()).as("seed %d", seed).isNotEmpty();

      sim.rejoin("b");
      sim.runFor(1_000);
      assertThat(returning.peer().notReady()).as("seed %d", seed).isEmpty();
    }
  }
}
