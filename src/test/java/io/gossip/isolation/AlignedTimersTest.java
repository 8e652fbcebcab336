package io.gossip.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlignedTimersTest {
  @ParameterizedTest
  @CsvSource({"500, 500", "1000, 1000", "10000, 1000"})
  void aCheckFiresOnTheGridAndNeverLaterThanItsPeriod(long period, long grid) {
    for (long now = -2_000; now <= 2_000; now++) {
      long delay = AlignedTimers.delay(period, now);

      assertThat(delay).isBetween(period - grid + 1, period);
      assertThat((now + delay) % grid).isZero();
    }
  }
}
