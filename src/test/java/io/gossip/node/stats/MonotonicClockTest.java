package io.gossip.node.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MonotonicClockTest {
  private static final long HOUR = 3_600_000;

  private long wall = 1_700_000_000_000L;
  private long nanos = 42;
  private final MonotonicClock clock = new MonotonicClock(() -> wall, () -> nanos);

  private void pass(long millis) {
    wall += millis;
    nanos += millis * 1_000_000;
  }

  @Test
  void followsAClockThatIsSetForwardAndReportsTheStep() {
    pass(500);
    assertEquals(0, clock.follow());
    wall += HOUR;
    assertEquals(HOUR, clock.follow());
    assertEquals(wall, clock.now());
    assertEquals(500, clock.elapsed(), "whoever waits for something waits on");
    pass(500);
    assertEquals(0, clock.follow());
    assertEquals(wall, clock.now());
  }

  @Test
  void itKeepsItsPaceAndConvertsItsTimesWhenTheHostsClockIsSetBack() {
    long before = clock.now();
    wall -= 2 * HOUR;
    for (int i = 1; i <= 100; i++) {
      pass(HOUR);
      assertEquals(0, clock.follow());
      assertEquals(before + i * HOUR, clock.now());
      assertEquals(wall, clock.onHost(clock.now()));
    }
    assertEquals(0, clock.onHost(0), "zero stands for no time");
  }

  @Test
  void aStepForwardFirstUsesUpTheLead() {
    wall -= 2 * HOUR;
    clock.follow();
    wall += HOUR;
    assertEquals(0, clock.follow());
    assertEquals(wall, clock.onHost(clock.now()));
    wall += 3 * HOUR;
    assertEquals(2 * HOUR, clock.follow());
    assertEquals(wall, clock.now());
    assertFalse(clock.isAhead());
  }

  @Test
  void aSmallAdjustmentIsNotAStep() {
    wall += 900;
    assertEquals(0, clock.follow());
    assertEquals(wall - 900, clock.now());
    wall += 99;
    assertEquals(0, clock.follow());
    wall += 1;
    assertEquals(1_000, clock.follow(), "a second is one");
    assertEquals(wall, clock.now());
  }

  @Test
  void aStepBackOfOneSecondIsFollowed() {
    wall -= 1_000;
    assertEquals(0, clock.follow());
    assertEquals(wall, clock.onHost(clock.now()));
    wall -= 999;
    clock.follow();
    assertEquals(wall + 999, clock.onHost(clock.now()));
  }

  @ParameterizedTest
  @CsvSource({"499, 1099", "500, 0"})
  void aReadingThatTakesHalfASecondIsIgnored(long pause, long step) {
    MonotonicClock paused =
        new MonotonicClock(
            () -> {
              pass(pause);
              return wall;
            },
            () -> nanos);
    wall += 600;
    assertEquals(step, paused.follow());
  }
}
