package io.gossip.web;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RoleFailuresTest {
  @Test
  void theProblemEndsFiveMinutesAfterTheLastFailure() {
    AtomicLong nanos = new AtomicLong();
    RoleFailures failures = new RoleFailures(nanos::get);
    assertThat(failures.problems()).isEmpty();
    for (int i = 0; i < 2; i++) {
      failures.add(new IllegalStateException("no such claim"));
      nanos.addAndGet(SECONDS.toNanos(299));
      assertThat(failures.problems()).hasSize(1);
    }
    nanos.addAndGet(SECONDS.toNanos(1));
    assertThat(failures.problems()).isEmpty();
  }
}
