package io.gossip.core.protocol.sync;

import static io.gossip.core.protocol.Fixture.FIRST;
import static io.gossip.core.protocol.MemberLists.memberList;
import static io.gossip.core.protocol.MemberLists.peerNode;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.PushPull;
import io.gossip.core.message.ViewMessage;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When views are compared, and how the messages scale with the cluster. */
class ViewComparisonTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final ViewRepair repair =
      new ViewRepair(peer.core, peer.rules.streams(), peer.rules.pushPulls());

  @Test
  void aJoinIsFollowedByAComparisonWhoseResultIsRecorded() {
    long join = peer.rules.rejoiner().join(FIRST, out);
    peer.rules.client().answered(peer.now, join, memberList(peerNode("seed", FIRST)), out);
    out.streams.clear();
    peer.rules.woken(peer.now, out.wakeup(Wakeup.CatchUpDue.class), out);
    assertEquals(FIRST, out.streams.get(0).to());
    ViewMessage marks = new ViewMessage.Marks("seed", 1, 2, true, List.of(0L), List.of());
    ViewMessage entries = new ViewMessage.Entries("seed", 1, 2, List.of(), List.of(), Bytes.EMPTY);
    peer.rules.client().answered(peer.now, out.streams.get(0).token(), marks, out);
    peer.rules.client().answered(peer.now, out.streams.get(1).token(), entries, out);
    assertEquals(List.of("seed"), peer.rules.agreement().names());
  }

  @Test
  void onlyOneComparisonRunsAtATime() {
    assertTrue(repair.startSilently(peer.ours("first", 1), out));
    assertFalse(repair.startSilently(peer.ours("second", 2), out));
    assertEquals(1, out.streams.size());
  }

  @Test
  void aClusterOf128UsesThirtyTwoBucketsAndWaitsForTwelveGossipIntervals() {
    Entry other = peer.ours("m1", 1);
    for (int i = 2; i < 128; i++) {
      peer.ours("m" + i, i);
    }
    peer.rules.agreement().heard(peer.now, other, new Announcement.Digest(1, 2), out);
    assertEquals(2_400, out.wakeups.get(0).millis());
    assertTrue(repair.start(other, true, out));
    assertEquals(32, ((ViewMessage.Buckets) out.streams.get(0).request()).buckets().size());
  }

  @Test
  void aBucketThatDoesNotExistIsIgnored() {
    assertTrue(repair.start(peer.ours("peer", 1), true, out));
    repair.answered(
        peer.now,
        new ViewMessage.Marks("peer", 1, 2, true, List.of(-1L, 16L), List.of()),
        peer.rules.agreement()::heard,
        out);
    assertEquals(List.of(), ((ViewMessage.Entries) out.streams.get(1).request()).nodes());
  }

  @ParameterizedTest
  @CsvSource({"1024, 2097152, true", "1025, 0, false", "1, 2097153, false"})
  void theCompactFormatIsUsedUpToItsLimits(int members, int layerBytes, boolean compact) {
    PushPull response =
        new PushPull(
            false,
            Collections.nCopies(members, peerNode("peer", FIRST)),
            Bytes.wrap(new byte[layerBytes]));
    assertEquals(compact, repair.compact(response) instanceof ViewMessage.Entries);
  }
}
