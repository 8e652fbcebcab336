package io.gossip.services.keyed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class FailureScheduleTest {
  private final FailureSchedule schedule = new FailureSchedule();

  @Test
  void anIsolatedFailureIsAppliedAtOnce() {
    for (long now = -2_000; now < 10_000; now += 2_000) {
      assertEquals(now, schedule.failed(now));
      schedule.applied();
    }
  }

  @Test
  void laterFailuresWaitForAPause() {
    schedule.failed(0);
    schedule.applied();
    assertEquals(210, schedule.failed(10));
    assertEquals(300, schedule.failed(100));
    schedule.applied();
    assertEquals(1_400, schedule.failed(400));
  }

  @Test
  void continuousFailuresDoNotPostponeABatchForever() {
    schedule.failed(0);
    schedule.applied();
    assertEquals(1_100, failEvery100Millis(100, 1_000));
    schedule.applied();
    assertEquals(4_200, failEvery100Millis(1_200, 4_100));
  }

  private long failEvery100Millis(long from, long until) {
    long due = 0;
    for (long now = from; now <= until; now += 100) {
      due = schedule.failed(now);
    }
    return due;
  }
}
