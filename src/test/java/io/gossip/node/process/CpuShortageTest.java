package io.gossip.node.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.node.process.CpuShortage.Times;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CpuShortageTest {
  private final CpuShortage shortage = new CpuShortage();

  private boolean period(long elapsed, long running, long waiting) {
    shortage.period(4_000, elapsed, List.of(new Times(1, 0), new Times(running, waiting)));
    return shortage.present();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "idle on an overloaded host, 4000, 5, 400, false",
    "busy with a CPU of its own, 4000, 3990, 10, false",
    "busy with a fifth of a CPU, 4000, 800, 3200, false",
    "busy with a twentieth of a CPU, 4000, 200, 3800, true",
    "waiting for more than half of the time, 4000, 100, 2100, true",
    "paused again and again, 9000, 5, 0, true"
  })
  void onlyAProcessThatGetsVeryLittleIsShort(
      String situation, long elapsed, long running, long waiting, boolean expected) {
    for (int i = 0; i < 3; i++) {
      period(elapsed, running, waiting);
    }
    assertEquals(expected, period(elapsed, running, waiting), situation);
  }

  @Test
  void aPauseAndTheWorkAfterItAreNotAShortage() {
    for (int i = 0; i < 3; i++) {
      assertFalse(period(600_000, 5, 596_000));
      assertFalse(period(4_000, 100, 3_900));
      assertFalse(period(4_000, 100, 3_900));
      assertFalse(period(4_000, 100, 0));
    }
  }

  @Test
  void checksThatAreVeryLateReportItAfterTwoPeriods() {
    assertFalse(period(15_000, 20, 14_900));
    assertTrue(period(15_000, 20, 14_900));
  }

  @Test
  void aLatePeriodBetweenStarvedOnesDoesNotHideIt() {
    for (int i = 0; i < 2; i++) {
      assertFalse(period(7_000, 50, 6_900));
      assertFalse(period(9_000, 50, 8_900));
    }
    assertTrue(period(7_000, 50, 6_900));
  }

  @Test
  void itEndsAfterThreeConsecutiveGoodPeriods() {
    period(4_000, 100, 3_900);
    assertFalse(period(4_000, 100, 3_900));
    assertTrue(period(4_000, 100, 3_900));
    assertTrue(period(4_000, 100, 0));
    assertTrue(period(4_000, 100, 3_900));
    assertTrue(period(4_000, 100, 0));
    assertTrue(period(4_000, 100, 0));
    assertFalse(period(4_000, 100, 0));
  }

  @ParameterizedTest
  @CsvSource({
    "8000, 5, 0, true",
    "7999, 5, 0, false",
    "4000, 100, 2000, true",
    "4000, 100, 1999, false",
    "4000, 300, 2700, true",
    "4000, 300, 2699, false"
  })
  void theThresholdsAreInclusive(long elapsed, long running, long waiting, boolean expected) {
    period(elapsed, running, waiting);
    period(elapsed, running, waiting);
    assertEquals(expected, period(elapsed, running, waiting));
  }

  @Test
  void theTimesOfAPeriodAreTheDifferenceOfTwoReadings() {
    assertEquals(new Times(7, 30), new Times(10, 50).minus(new Times(3, 20)));
  }
}
