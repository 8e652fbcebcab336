package io.gossip.node.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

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
  void itFollowsAClockThatIsSetForwardAndSaysByHowMuch() {
    pass(500);
    assertEquals(0, clock.follow());
    wall += HOUR;
    assertEquals(HOUR, clock.follow());
    assertEquals(wall, clock.now());
    assertEquals(500, clock.ticks(), "whoever waits for something waits on");
    pass(500);
    assertEquals(0, clock.follow());
    assertEquals(wall, clock.now());
  }

  @Test
  void itNeverGoesBackAndYetMeetsAClockThatWasSetBack() {
    wall -= 60_000;
    long last = clock.now();
    for (int i = 0; i < 7_000; i++) {
      pass(100);
      assertEquals(0, clock.follow());
      long now = clock.now();
      assertTrue(now - last >= 90 && now - last <= 100, "passed " + (now - last));
      last = now;
    }
    assertTrue(Math.abs(clock.now() - wall) <= 1_000, "off by " + (clock.now() - wall));
  }

  @Test
  void itDoesNotGoBackForWhoeverLooksBetweenEither() {
    wall -= 60_000;
    long last = clock.now();
    for (int i = 1; i < 700; i++) {
      pass(i % 17);
      long before = clock.now();
      clock.follow();
      long after = clock.now();
      assertTrue(last <= before && before <= after, last + " " + before + " " + after);
      last = after;
    }
    assertTrue(clock.now() - wall < 59_600, "it meets the other, however often it is looked at");
  }

  @Test
  void aSmallAdjustmentIsNoStep() {
    wall += 900;
    assertEquals(0, clock.follow());
    assertEquals(wall - 900, clock.now());
    wall += 99;
    assertEquals(0, clock.follow());
    wall += 1;
    assertEquals(1_000, clock.follow(), "a second is one");
    assertEquals(wall, clock.now());
  }
}
