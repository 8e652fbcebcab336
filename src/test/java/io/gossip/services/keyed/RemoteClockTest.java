package io.gossip.services.keyed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** The other clock is 5,000 ms ahead. */
class RemoteClockTest {
  private final RemoteClock clock = new RemoteClock();

  @Test
  void aSlowRequestDoesNotExtendDeadlines() {
    clock.observed(0, 600, 5_600);
    assertEquals(5_610, clock.at(600));
  }

  @Test
  void aFastTransferCorrectsASlowResponse() {
    clock.observed(0, 600, 5_000);
    clock.observed(700, 702, 5_701);
    assertEquals(5_703, clock.at(702));
  }

  @Test
  void slowTransfersDoNotReplaceAFastOne() {
    clock.observed(0, 2, 5_001);
    clock.observed(100, 700, 5_699);
    clock.observed(700, 1_300, 5_701);
    assertEquals(6_301, clock.at(1_300));
  }
}
