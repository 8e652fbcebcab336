package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.message.serf.EventId;
import io.gossip.core.message.serf.UserEvent;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.wire.SerfCodec;
import io.gossip.member.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Events with the same time, name and payload arrive once for each sender. */
class EqualEventsTest {
  private static final Bytes PAYLOAD = Bytes.ofText("{\"key\":\"price\"}");

  private final Simulation sim =
      SimFixture.converged(1, ProtocolConfig.lan(), Conditions.LAN, 3, 10_000);

  /** A letter names the sender, and a hyphen is a copy whose ID a Serf agent has dropped. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "aa,1", "ab,2", "abab,2", "--,1", "a-,1", "-a,1", "-a-a,1", "-ab,2", "a-b-,2", "-ba-,2"
  })
  void aCopyWithoutAnIdIsNeverDeliveredAgain(String copies, int deliveries) {
    sim.runFor(20_000);
    for (int sender : copies.chars().toArray()) {
      EventId id = sender == '-' ? EventId.NONE : new EventId(sender, 1, 1);
      sim.inject("peer-0", new SerfCodec().encode(new UserEvent(1, "evict", PAYLOAD, false, id)));
    }
    sim.runFor(60_000);

    for (SimPeer peer : sim.peers()) {
      assertEquals(deliveries, peer.heard().size(), peer.name());
      assertEquals(PAYLOAD, peer.heard().getFirst().payload());
    }
  }

  /** Both sides have as many events, with the same times, and only their senders differ. */
  @Test
  void equalBurstsOnBothSidesOfAShortCutAreRepaired() {
    sim.runFor(20_000);
    sim.partition(List.of("peer-2"), 1_000);
    new EventSenders(sim).burst("peer-0", 2_000, 8);
    new EventSenders(sim).burst("peer-2", 2_000, 8);
    sim.runFor(60_000);

    for (SimPeer peer : sim.peers()) {
      assertEquals(4_000, peer.heard().size(), peer.name());
      assertEquals(0, peer.peer().missedEvents(), peer.name());
    }
  }
}
