package io.gossip.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Seeds;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.Bytes;
import org.junit.jupiter.api.Test;

/** User events that are on their way change the digest, but are no different view. */
class ViewsDuringEventsTest {
  @Test
  void aSteadyFlowOfEventsIsNotReportedAsADifference() {
    long seed = Seeds.first();
    Simulation sim = SimFixture.converged(seed, ProtocolConfig.lan(), Conditions.LAN, 3, 10_000);
    sim.runFor(10_000);
    SimPeer sender = sim.peer("peer-0");
    for (int i = 0; i < 3_000; i++) {
      Bytes payload = Bytes.ofText("" + i);
      sender.input(
          () ->
              sender
                  .peer()
                  .serf()
                  .event(sim.now(), "change", payload, false, _ -> {}, sender.effects()));
      sim.runFor(3);
      for (SimPeer peer : sim.peers()) {
        assertThat(peer.peer().differing()).as("%s, seed %d", peer.name(), seed).isEmpty();
      }
    }
  }
}
