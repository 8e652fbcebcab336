package io.gossip.core.protocol.broadcast;

import static io.gossip.core.protocol.Fixture.FIRST;
import static io.gossip.core.protocol.Fixture.SECOND;
import static io.gossip.core.protocol.MemberLists.address;
import static io.gossip.member.MemberState.DEAD;
import static io.gossip.member.MemberState.LEFT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.gossip.core.message.Suspect;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.member.Bytes;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Gossip with every extension of memberlist disabled. */
class MemberlistGossipTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan().memberlistRules());
  private final RecordedEffects out = peer.out;
  private final Gossiper gossiper = peer.rules.gossiper();

  /** Queues an update, runs the tick that it schedules and returns the time of that tick. */
  private long tickAfter(long now) {
    peer.core.broadcast("subject", new Suspect(1, "subject", "self"));
    out.wakeups.clear();
    gossiper.wakeIfNeeded(now, out);
    long tick = now + out.wakeups.get(0).millis();
    gossiper.due(tick, out);
    return tick;
  }

  @Test
  void ticksKeepTheirPhaseAcrossIdlePeriods() {
    peer.ours("peer", 1);
    long first = tickAfter(peer.now);
    assertEquals(first + 200, tickAfter(first));
    assertEquals(first + 1_200, tickAfter(first + 1_037));
  }

  @Test
  void updatesGoToLiveAndRecentlyFailedMembers() {
    peer.ours("peer", 1);
    peer.add("failed", SECOND, DEAD, 1, Bytes.EMPTY);
    peer.add("left", address(3), LEFT, 1, Bytes.EMPTY);
    for (int i = 0; i < 5; i++) {
      tickAfter(peer.now);
    }
    assertEquals(
        Set.of(FIRST, SECOND),
        Set.copyOf(out.packets.stream().map(RecordedEffects.Packet::to).toList()));
    out.packets.forEach(packet -> assertNotNull(packet.first(Suspect.class)));
  }
}
