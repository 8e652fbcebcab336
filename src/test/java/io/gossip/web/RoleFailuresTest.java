package io.gossip.web;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RoleFailuresTest {
  @Test
  void theProblemEndsAMinuteAfterTheLastFailure() {
    AtomicLong nanos = new AtomicLong();
    RoleFailures failures = new RoleFailures(nanos::get);
    assertThat(failures.problem()).isEmpty();
    for (int i = 0; i < 2; i++) {
      failures.add(new IllegalStateException("no such claim"));
      nanos.addAndGet(SECONDS.toNanos(59));
      assertThat(failures.problem()).isPresent();
    }
    nanos.addAndGet(SECONDS.toNanos(1));
    assertThat(failures.problem()).isEmpty();
  }
}
