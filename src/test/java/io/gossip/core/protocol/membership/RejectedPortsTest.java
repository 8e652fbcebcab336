package io.gossip.core.protocol.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RejectedPortsTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final RejectedPorts ports = peer.rules.rejectedPorts();
  private final Entry member = peer.ours("a", 1);

  @BeforeEach
  void refuseAConnection() {
    ports.refused(10_000, "a", Fixture.FIRST);
  }

  private void refute() {
    ports.announced(11_000, member, 4, false, true);
  }

  private List<MemberAddress> recheckedAt(long now) {
    out.clear();
    ports.due(now, out);
    return out.streams.stream().map(RecordedEffects.Stream::to).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "4, false, true, true",
    "5, false, true, true",
    "6, false, true, false",
    "4, true, true, false",
    "4, false, false, false"
  })
  void onlyARefutationByTheSameProcessRevealsAFirewall(
      long incarnation, boolean replaced, boolean refutation, boolean firewall) {
    ports.announced(11_000, member, incarnation, replaced, refutation);
    assertEquals(firewall, ports.behindFirewall("a"));
    assertEquals(!firewall, ports.trusted(11_000, "a"));
    assertEquals(firewall ? List.of("a") : List.of(), ports.names());
  }

  @Test
  void aSerfAgentIsReportedOnlyAfterItRefusesAgain() {
    member.mark(Entry.Mark.ANNOUNCED, false);
    refute();
    ports.refusedAgain(16_000, Fixture.SECOND);
    assertEquals(List.of(), ports.names());
    ports.refusedAgain(16_000, Fixture.FIRST);
    assertEquals(List.of("a"), ports.names());
  }

  @Test
  void repeatedRefusalsAloneDoNotRevealAFirewall() {
    ports.refusedAgain(11_000, Fixture.FIRST);
    assertFalse(ports.behindFirewall("a"));
  }

  @Test
  void aPortThatAnotherMemberReachesIsRecheckedOnce() {
    ports.reached(10_100, "unknown", out);
    ports.reached(10_100, "a", out);
    ports.reached(10_101, "a", out);
    assertEquals(1, out.streams.size());
    assertFalse(ports.trusted(10_101, "a"));
  }

  @Test
  void aFirewallIsRecheckedEveryFiveSeconds() {
    refute();
    for (long due : new long[] {16_000, 21_000}) {
      assertEquals(List.of(), recheckedAt(due - 1));
      assertEquals(List.of(Fixture.FIRST), recheckedAt(due));
    }
  }

  @Test
  void aFailedMemberIsNeitherRecheckedNorReported() {
    refute();
    peer.core.members().become(member, MemberState.DEAD, 12_000);
    assertEquals(List.of(), recheckedAt(16_000));
    assertEquals(List.of(), ports.names());
  }

  @Test
  void anAcceptedConnectionClearsTheFirewallButNotTheDistrust() {
    refute();
    ports.accepted(Fixture.SECOND);
    assertTrue(ports.behindFirewall("a"));
    ports.accepted(Fixture.FIRST);
    assertFalse(ports.behindFirewall("a"));
    assertFalse(ports.trusted(610_999, "a"));
    assertTrue(ports.trusted(611_000, "a"));
  }

  @ParameterizedTest
  @CsvSource({"10000, 611000", "20000, 620001"})
  void aFirewallIsForgottenTenMinutesAfterTheLastEvidence(long refusedAt, long forgottenAt) {
    refute();
    ports.refusedAgain(refusedAt, Fixture.FIRST);
    ports.due(forgottenAt - 1, out);
    assertEquals(List.of("a"), ports.names());
    ports.due(forgottenAt, out);
    assertEquals(List.of(), ports.names());
  }

  @ParameterizedTest
  @CsvSource({"15000, ALIVE, true", "15001, ALIVE, false", "15001, SUSPECT, true"})
  void aRefusalWithoutASuspicionExpiresAfterFiveSeconds(long now, MemberState state, boolean kept) {
    peer.core.members().become(member, state, now);
    ports.due(now, out);
    ports.announced(now, member, 4, false, true);
    assertEquals(kept, ports.behindFirewall("a"));
  }
}
