package io.gossip.core.protocol.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Dead;
import io.gossip.core.message.Suspect;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import io.gossip.member.MemberState;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReturningMemberTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final Entry member = peer.ours("a", 1);
  private final Entry other = peer.ours("b", 2);

  private void announce(Entry entry) {
    peer.rules
        .aliveRule()
        .apply(
            peer.now,
            new Alive(
                4, entry.name(), entry.address(), Bytes.EMPTY, Fixture.PLAIN, Announcement.PLAIN),
            entry.address(),
            out);
  }

  private void returnFrom(MemberState state, Entry entry) {
    peer.core.members().become(entry, state, peer.now);
    announce(entry);
  }

  private void suspect(String accuser) {
    peer.rules.suspectRule().apply(peer.now, new Suspect(3, "a", accuser), null, out);
  }

  private double penaltyForRefuting() {
    announce(member);
    return member.record(peer.now).penalty();
  }

  @ParameterizedTest
  @CsvSource({"SUSPECT, true", "DEAD, true", "ALIVE, false", "LEFT, false"})
  void aRefutationAfterARefusalRevealsAFirewall(MemberState before, boolean firewall) {
    peer.rules.rejectedPorts().refused(peer.now, "a", Fixture.FIRST);
    returnFrom(before, member);
    assertEquals(firewall, peer.rules.rejectedPorts().behindFirewall("a"));
  }

  @ParameterizedTest
  @CsvSource({
    "SUSPECT, 3999, SUSPECT",
    "DEAD, 3999, SUSPECT",
    "DEAD, 4000, DEAD",
    "ALIVE, 0, DEAD"
  })
  void declarationsByAMemberThatHasJustReturnedAreOnlySuspicions(
      MemberState before, long delay, MemberState result) {
    returnFrom(before, other);
    peer.rules.deadRule().apply(peer.now + delay, new Dead(3, "a", "b"), Fixture.SECOND, out);
    assertEquals(result, member.state());
  }

  @ParameterizedTest
  @CsvSource({"ALIVE, 0.5", "SUSPECT, 0"})
  void aSuspicionByAnUnreachableAccuserCarriesNoPenalty(MemberState accuser, double penalty) {
    suspect("b");
    peer.core.members().become(other, accuser, peer.now);
    assertEquals(penalty, penaltyForRefuting());
  }

  @ParameterizedTest
  @CsvSource({"-5000, 0", "0, 0.5", "500, 0"})
  void aSuspicionRaisedInIsolationCarriesNoPenalty(long contactOffset, double penalty) {
    suspect("self");
    peer.core.health().contactConfirmed(peer.now + contactOffset);
    peer.now += 1_000;
    assertEquals(penalty, penaltyForRefuting());
  }

  @ParameterizedTest
  @CsvSource({"3999, 0", "4000, 0.5"})
  void aSuspicionJustAfterAnotherMembersReturnCarriesNoPenalty(long delay, double penalty) {
    returnFrom(MemberState.DEAD, other);
    peer.now += delay;
    suspect("b");
    assertEquals(penalty, penaltyForRefuting());
  }
}
