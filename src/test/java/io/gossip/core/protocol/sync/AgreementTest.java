package io.gossip.core.protocol.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Announcement.Digest;
import io.gossip.core.protocol.Detection;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.StreamFailure;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.context.OwnWord;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.MemberState;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a peer starts a repair with a member whose digest differs. */
class AgreementTest {
  private static final Digest OTHER = new Digest(1, 2);

  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final Agreement agreement = peer.rules.agreement();
  private final Entry member = peer.ours("n", 1);

  @BeforeEach
  void longUnchanged() {
    look();
    peer.now += 60_000;
  }

  /** Runs the check that follows every input. */
  private void look() {
    peer.core.members().digest().look(peer.now, 0);
  }

  private void hear(Digest said) {
    agreement.heard(peer.now, member, said, out);
  }

  /** Fires the last scheduled check, and returns its delay. */
  private long nextLook() {
    RecordedEffects.Delay planned = out.wakeups.remove(out.wakeups.size() - 1);
    peer.now += planned.millis();
    peer.rules.woken(peer.now, planned.wakeup(), out);
    return planned.millis();
  }

  private void failRepair() {
    long token = out.streams.get(out.streams.size() - 1).token();
    peer.rules.client().failed(peer.now, token, StreamFailure.TIMEOUT, "", out);
  }

  @Test
  void waitsTwoSecondsForGossipBeforeARepair() {
    hear(OTHER);
    assertEquals(List.of("n"), agreement.names());
    assertTrue(agreement.differs("n"));
    assertFalse(agreement.differs("self"));
    assertEquals(2_000, nextLook());
    assertEquals(member.address(), out.streams.get(0).to());
  }

  @Test
  void whileTheOwnDigestChangesOnlyAnotherMemberListIsReported() {
    peer.core.now(peer.now);
    peer.core.members().digest().look(peer.now, 1);
    hear(OTHER);
    assertEquals(List.of("n"), agreement.names());
    hear(new Digest(OwnWord.digest(peer.core).view(), OTHER.layer()));
    assertEquals(List.of(), agreement.names());
    peer.core.now(peer.now + 2_000);
    assertEquals(List.of("n"), agreement.names());
  }

  @Test
  void aMemberThatAgreesMeanwhileIsNotAsked() {
    hear(OTHER);
    hear(OwnWord.digest(peer.core));
    assertEquals(List.of(), agreement.names());
    nextLook();
    assertEquals(List.of(), out.streams);
  }

  @Test
  void departedAndSerfMembersNoLongerCountAsDiffering() {
    for (int change = 0; change < 2; change++) {
      peer.core.members().announced(member, true);
      hear(OTHER);
      if (change == 0) {
        peer.core.members().announced(member, false);
      } else {
        peer.core.members().become(member, MemberState.DEAD, peer.now);
      }
      assertEquals(List.of(), agreement.names());
      assertFalse(agreement.differs("n"));
      nextLook();
      assertEquals(List.of(), out.streams);
    }
  }

  @Test
  void aConstantlyChangingViewIsStillComparedAfterEightSeconds() {
    hear(OTHER);
    final long since = peer.now;
    for (int i = 2; out.streams.isEmpty(); i++) {
      RecordedEffects.Delay planned = out.wakeups.remove(out.wakeups.size() - 1);
      peer.now += planned.millis();
      peer.ours("late-" + i, i);
      look();
      peer.rules.woken(peer.now, planned.wakeup(), out);
      assertTrue(peer.now <= since + 8_000);
    }
    assertEquals(since + 8_000, peer.now);
  }

  /** For example, one name at two addresses. */
  @Test
  void anUnrepairableDifferenceIsRetriedWithBackoff() {
    hear(OTHER);
    List<Long> pauses = new ArrayList<>();
    for (int repair = 0; repair < 11; repair++) {
      long pause = 0;
      for (int before = out.streams.size(); out.streams.size() == before; ) {
        pause += nextLook();
      }
      failRepair();
      pauses.add(pause / 1_000);
    }
    assertEquals(List.of(2L, 4L, 8L, 16L, 32L, 64L, 128L, 256L, 512L, 512L, 512L), pauses);
  }

  @Test
  void repairsRunOneAtATimeAndHalfASecondApart() {
    final Entry second = peer.ours("second", 2);
    look();
    peer.now += 60_000;
    hear(OTHER);
    nextLook();
    agreement.heard(peer.now, second, OTHER, out);
    nextLook();
    assertEquals(1, out.streams.size());
    failRepair();
    assertEquals(500, nextLook());
    assertEquals(second.address(), out.streams.get(1).to());
  }

  @Test
  void aLeavingPeerStartsNoRepair() {
    hear(OTHER);
    peer.core.self().leaving(true);
    nextLook();
    assertEquals(List.of(), out.streams);
  }

  @Test
  void noMemberDiffersWithoutDigests() {
    ProtocolConfig lan = ProtocolConfig.lan();
    Fixture plain = new Fixture(lan.with(Detection.NONE));
    plain.rules.agreement().heard(plain.now, plain.ours("n", 1), OTHER, plain.out);
    assertEquals(List.of(), plain.rules.agreement().names());
    assertNull(plain.out.wakeup(Wakeup.ViewsDiffer.class));
  }
}
