package io.gossip.core.protocol.context;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.table.Suspicion;
import io.gossip.member.Bytes;
import io.gossip.member.MemberState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeoutTrustTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final LocalHealth health = peer.core.health();
  private final Suspicion suspicion = new Suspicion("self", 5_000, 0, 4_000, 24_000);

  private void addMembers(int count) {
    for (int i = 1; i <= count; i++) {
      peer.ours("n" + i, i);
    }
  }

  @Test
  void timeoutsGrowAtMostEightfold() {
    health.adjustScore(100);
    assertEquals(8_000, health.scale(1_000));
  }

  @Test
  void stallsUnderATenthOfASecondAreIgnored() {
    assertFalse(health.stalled(10_000, 99));
    assertTrue(health.stalled(10_000, 100));
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "1, 5000"})
  void silenceCausesDoubtOnlyIfThereAreOtherMembers(int others, long doubt) {
    addMembers(others);
    health.messageReceived(10_000);
    health.messageReceived(12_000);
    assertEquals(doubt, health.doubtMillis(12_000));
  }

  @ParameterizedTest
  @CsvSource({"31999, 0", "32000, 5000"})
  void silenceCausesDoubtAtMostEveryTwentySeconds(long now, long doubt) {
    addMembers(1);
    health.messageReceived(10_000);
    health.messageReceived(12_000);
    health.messageReceived(now);
    assertEquals(doubt, health.doubtMillis(now));
  }

  @Test
  void aProbeThatEndsAProbeTimeoutLateCausesNoSuspicion() {
    assertTrue(health.maySuspect(10_499, "a", 9_000, 10_000, false));
    assertFalse(health.maySuspect(10_500, "a", 9_000, 10_000, false));
  }

  @ParameterizedTest
  @CsvSource({"2, true", "3, false"})
  void silenceOfThreeMembersIsTakenForALocalFault(int others, boolean trusted) {
    addMembers(others);
    health.messageReceived(10_000);
    health.contactConfirmed(10_000);
    assertEquals(trusted, health.inTouch(12_000, 11_000, false));
    assertEquals(trusted, health.mayDeclareCrash(12_000, 11_000));
  }

  @Test
  void memberlistRulesAlwaysTrustLocalObservations() {
    Fixture plain = new Fixture(ProtocolConfig.lan().memberlistRules());
    plain.add("a", Fixture.FIRST, MemberState.SUSPECT, 1, Bytes.EMPTY);
    plain.add("b", Fixture.SECOND, MemberState.SUSPECT, 1, Bytes.EMPTY);
    assertTrue(plain.core.health().inTouch(1, 0, true));
    assertFalse(plain.core.health().outnumbered());
  }

  @Test
  void suspectingHalfOfTheClusterDoesNotMakeAMinority() {
    peer.add("a", Fixture.FIRST, MemberState.SUSPECT, 1, Bytes.EMPTY);
    assertFalse(health.outnumbered());
    peer.add("b", Fixture.SECOND, MemberState.SUSPECT, 1, Bytes.EMPTY);
    assertTrue(health.outnumbered());
  }

  @ParameterizedTest
  @CsvSource({"98, true, 9900", "99, false, 10000", "99, true, 30000"})
  void startupLastsLongerInALargeClusterWhoseViewsDiffer(int others, boolean differ, long period) {
    addMembers(others);
    peer.core.self().startedAt(peer.now);
    assertFalse(health.trustsTimeouts(peer.now, differ));
    assertFalse(health.trustsTimeouts(peer.now + period - 1, differ));
    assertTrue(health.trustsTimeouts(peer.now + period, differ));
  }

  @Test
  void recurringStallsPostponeADeclarationByOnlyOneInterval() {
    health.stalled(10_000, 3_000);
    health.stalled(10_000, 3_000);
    assertEquals(13_000, health.postponedUntil(10_000, suspicion), "one stall, reported twice");
    health.stalled(18_000, 3_000);
    assertEquals(19_000, health.postponedUntil(18_000, suspicion));
    assertTrue(health.keepsStalling(20_999));
    assertFalse(health.keepsStalling(21_000));
  }

  @Test
  void aSuspicionFromATimeOfIsolationLeavesTimeToRefute() {
    health.contactConfirmed(10_000);
    assertEquals(14_000, health.postponedUntil(11_000, suspicion));
    assertEquals(20_500, health.postponedUntil(20_000, suspicion));
  }

  @Test
  void aCrashIsRecentForTwoSeconds() {
    health.crashDeclared(10_000);
    health.crashDeclared(11_000);
    assertEquals(2, health.recentCrashes(11_999));
    assertEquals(1, health.recentCrashes(12_000));
    assertEquals(0, health.recentCrashes(13_000));
  }
}
