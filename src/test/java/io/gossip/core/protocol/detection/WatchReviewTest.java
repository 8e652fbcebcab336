package io.gossip.core.protocol.detection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.RecordedEffects.Delay;
import io.gossip.member.Bytes;
import io.gossip.member.MemberState;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WatchReviewTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final Watches watches = peer.rules.watches();

  @BeforeEach
  void setClock() {
    peer.core.now(peer.now);
  }

  /** Runs the latest planned review, and returns its delay. */
  private long review() {
    Delay last = out.wakeups.get(out.wakeups.size() - 1);
    out.clear();
    out.watches.clear();
    peer.now += last.millis();
    peer.core.now(peer.now);
    peer.rules.woken(peer.now, last.wakeup(), out);
    return last.millis();
  }

  private void addMembers(int count) {
    for (int i = 1; i <= count; i++) {
      peer.ours("n" + i, i);
    }
    watches.changed(out);
  }

  @Test
  void thePortsOfEightFurtherSuccessorsAreTriedOnceTheRingIsSteady() {
    addMembers(12);
    review();
    assertEquals(List.of(), out.streams);
    assertEquals(2_000, review());
    assertEquals(8, out.streams.size());
  }

  @Test
  void aLargerClusterGathersChangesForLonger() {
    addMembers(199);
    for (int i = 0; i < 5; i++) {
      long delay = review();
      assertTrue(delay >= 300 && delay < 600, "delay: " + delay);
      peer.now += 2_000;
      watches.changed(out);
    }
  }

  @Test
  void connectionsAreReplacedAfterAMove() {
    addMembers(1);
    review();
    long token = out.watches.get(0).token();
    watches.reconnect(out);
    assertEquals(List.of(token), out.closed);
    review();
    assertEquals(1, out.watches.size());
  }

  @Test
  void aSuccessorThatBecomesASerfAgentIsReplaced() {
    addMembers(3);
    review();
    peer.core.members().announced(peer.core.members().at(out.watches.get(0).to()), false);
    out.clear();
    watches.estranged(out);
    review();
    assertEquals(1, out.watches.size());
  }

  @Test
  void anUnconfirmedSuccessorIsGreetedWithBackoffAndNotListed() {
    peer.core.members().saidOurs(peer.add("a", Fixture.FIRST, MemberState.ALIVE, 1, Bytes.EMPTY));
    peer.reviewWatches();
    for (long delay : new long[] {1_000, 2_000, 4_000, 8_000, 8_000}) {
      assertEquals(delay, review());
      assertEquals(1, out.packets.size());
    }
    assertEquals(List.of(), watches.ties(peer.core.self().entry()).watches());
  }

  @Test
  void theThirdFailedConnectionStartsATcpCheck() {
    addMembers(1);
    for (int checks : new int[] {0, 0, 1}) {
      review();
      watches.ended(peer.now, out.watches.get(0).token(), false, out);
      peer.rules.paths().due(out);
      assertEquals(checks, out.streams.size());
    }
  }

  @Test
  void theEndOfAnUnknownConnectionIsIgnored() {
    watches.ended(peer.now, 99, true, out);
    assertEquals(List.of(), out.wakeups);
  }
}
