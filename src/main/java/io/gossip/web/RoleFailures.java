package io.gossip.web;

import io.gossip.member.Problem;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports exceptions of an application's role function in the log and in health. Thread-safe. */
final class RoleFailures {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.web.GossipDashboard");
  private static final long REPORT_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final Problem PROBLEM =
      new Problem(
          "web",
          "",
          false,
          "HTTP server problem",
          "The dashboard refused a user because the application's role function failed",
          "See the log for the exception. The function must return null for a user without a role.",
          List.of(),
          0);

  private final LongSupplier nanos;
  private long failedAt;
  private long loggedAt;

  RoleFailures(LongSupplier nanos) {
    this.nanos = nanos;
    this.failedAt = nanos.getAsLong() - REPORT_NANOS;
    this.loggedAt = failedAt;
  }

  /** Logs once a minute at most, because every request calls the function. */
  synchronized void add(Exception failure) {
    failedAt = nanos.getAsLong();
    if (failedAt - loggedAt >= REPORT_NANOS) {
      loggedAt = failedAt;
      LOG.warn(PROBLEM.text(), failure);
    }
  }

  synchronized Optional<Problem> problem() {
    return nanos.getAsLong() - failedAt < REPORT_NANOS ? Optional.of(PROBLEM) : Optional.empty();
  }
}
