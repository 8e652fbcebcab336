package io.gossip.core.protocol.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.RefusalSeen;
import io.gossip.core.message.Dead;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Evidence.Attempt;
import io.gossip.member.Evidence.Outcome;
import io.gossip.member.Evidence.Way;
import io.gossip.member.MemberState;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailureDeclarationTest {
  private static final Announcement CONFIRMED = Announcement.of(new RefusalSeen(true, true));

  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final Entry member = peer.ours("a", 1);
  private final DeadRule rule = peer.rules.deadRule();

  @Test
  void aCrashIsGossipedWithItsConfirmation() {
    assertTrue(rule.convict(peer.now, member, peer.now, List.of(), out));
    peer.rules.packer().gossip(peer.ours("b", 2), out);
    assertEquals(new Dead(3, "a", "self", CONFIRMED), out.packets.get(0).first(Dead.class));
  }

  @Test
  void aReceivedConfirmationAppliesOnlyToItsIncarnation() {
    Dead claim = new Dead(3, "a", "b", CONFIRMED);
    rule.apply(peer.now, claim, Fixture.SECOND, out);
    assertEquals(
        List.of(new Attempt(peer.now, Way.CONNECT, "b", Outcome.REFUSED, 0)),
        out.changes.get(0).evidence().attempts());
    assertEquals(claim, rule.declaration(member));
    member.incarnation(4);
    assertEquals(new Dead(4, "a", "self"), rule.declaration(member));
  }

  @ParameterizedTest
  @CsvSource({"4000, true", "4001, false"})
  void anIsolatedPeerDoesNotGossipItsDeclaration(long sinceContact, boolean gossiped) {
    peer.core.health().contactConfirmed(peer.now);
    peer.rules.suspectRule().accuse(peer.now, member, List.of(), out);
    rule.suspicionOver(peer.now + sinceContact, out.wakeup(Wakeup.SuspicionOver.class), out);
    assertEquals(MemberState.DEAD, member.state());
    assertEquals(peer.now + sinceContact, member.since());
    assertEquals(gossiped, peer.core.queue().holds("a"));
  }
}
