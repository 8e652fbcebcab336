package io.gossip.core.protocol.context;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.protocol.ProtocolConfig;
import org.junit.jupiter.api.Test;

/**
 * When a peer distrusts its own timeouts. In the lan profile, a ping has 500 ms and a probe 1 s.
 */
class OwnTimeoutsTest {
  private static final long LONGEST = 24_000;

  private final SelfDoubt doubt = new SelfDoubt(ProtocolConfig.lan());

  @Test
  void aStallShorterThanThePingTimeoutIsIgnored() {
    doubt.paused(10_000, 499);
    assertEquals(0, doubt.doubtMillis(10_000));
    assertFalse(doubt.pausedWithin(10_000, 1_000));
  }

  @Test
  void doubtAfterAStallLastsAsLongAsTheStallBetweenOneProbeAndFiveSeconds() {
    doubt.paused(10_000, 500);
    assertEquals(1_000, doubt.doubtMillis(10_000));
    doubt.paused(10_000, 3_000);
    assertEquals(3_000, doubt.doubtMillis(10_000));
    doubt.paused(10_000, 500);
    assertEquals(3_000, doubt.doubtMillis(10_000), "a second one takes nothing back");
    doubt.paused(10_000, 60_000);
    assertEquals(5_000, doubt.doubtMillis(10_000));
    assertEquals(1, doubt.doubtMillis(14_999));
    assertEquals(0, doubt.doubtMillis(15_000));
    assertTrue(doubt.pausedWithin(15_000, 5_000));
    assertFalse(doubt.pausedWithin(15_001, 5_000));
  }

  @Test
  void silenceOfThreeMembersIsALocalFaultForUpToTheLongestSuspicion() {
    assertFalse(doubt.deaf(90_000, 3, LONGEST), "it has never heard anybody");
    doubt.heard(10_000, true);
    assertFalse(doubt.deaf(11_500, 3, LONGEST));
    assertTrue(doubt.deaf(11_501, 3, LONGEST));
    assertFalse(doubt.deaf(11_501, 2, LONGEST), "two may well be gone");
    assertTrue(doubt.deaf(10_000 + LONGEST - 1, 3, LONGEST));
    assertFalse(doubt.deaf(10_000 + LONGEST, 3, LONGEST));
    assertFalse(doubt.alone(10_000 + LONGEST - 1, LONGEST));
    assertTrue(doubt.alone(10_000 + LONGEST, LONGEST));
    assertTrue(doubt.heardNothingSince(10_001));
    assertFalse(doubt.heardNothingSince(10_000));
  }

  /** Members suspected meanwhile need time to refute, but the doubt must end. */
  @Test
  void aLongSilenceCausesDoubtOnceAndThenNotForAWhile() {
    doubt.heard(10_000, true);
    doubt.heard(11_500, true);
    assertEquals(0, doubt.doubtMillis(11_500));
    doubt.heard(13_001, true);
    assertEquals(5_000, doubt.doubtMillis(13_001));
    doubt.heard(33_000, true);
    assertEquals(0, doubt.doubtMillis(33_000), "it rests for 20 s");
    doubt.heard(35_000, true);
    assertEquals(5_000, doubt.doubtMillis(35_000));
  }

  @Test
  void aSuspicionCountsFromTheEndOfTheIsolation() {
    doubt.inTouch(10_000, 4_000);
    assertEquals(12_000, doubt.heardFrom(12_000));
    doubt.inTouch(14_000, 4_000);
    assertEquals(12_000, doubt.heardFrom(12_000));
    assertTrue(doubt.answered(18_000, 4_000));
    assertFalse(doubt.answered(18_001, 4_000));
    doubt.inTouch(18_001, 4_000);
    assertEquals(18_001, doubt.heardFrom(12_000));
    assertEquals(19_000, doubt.heardFrom(19_000));
  }

  @Test
  void aMemberThatReportsDoubtGetsPatienceForThatTime() {
    doubt.said(10_000, "a", 2_000);
    doubt.said(10_000, "b", 60_000);
    assertTrue(doubt.doubtful(11_999, "a"));
    assertFalse(doubt.doubtful(12_000, "a"));
    assertTrue(doubt.doubtful(14_999, "b"));
    assertFalse(doubt.doubtful(15_000, "b"), "for five seconds at most");
    assertFalse(doubt.doubtful(10_000, "c"));
  }

  @Test
  void theNumberOfDoubtingMembersIsLimited() {
    for (int i = 0; i < 2_000; i++) {
      doubt.said(10_000, "n" + i, 2_000);
    }
    assertTrue(doubt.doubtful(10_000, "n1023"));
    assertFalse(doubt.doubtful(10_000, "n1024"));
    doubt.said(12_000, "late", 2_000);
    assertTrue(doubt.doubtful(12_000, "late"), "the others have had their time");
  }

  @Test
  void timeoutsAreAlwaysTrustedIfSelfDoubtIsDisabled() {
    ProtocolConfig lan = ProtocolConfig.lan();
    SelfDoubt sure = new SelfDoubt(lan.with(lan.detection().withSelfDoubt(false)));
    sure.heard(10_000, true);
    assertFalse(sure.deaf(15_000, 9, LONGEST));
    assertFalse(sure.alone(99_000, LONGEST));
    sure.inTouch(20_000, 1);
    assertEquals(12_000, sure.heardFrom(12_000));
  }
}
