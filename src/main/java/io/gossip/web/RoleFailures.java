package io.gossip.web;

import io.gossip.member.internal.Problem;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports exceptions of an application's role function in the log and in health. Thread-safe. */
final class RoleFailures {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.web.GossipDashboard");

  /** Long enough for an alert, even if the refused user gives up at once. */
  private static final long REPORT_NANOS = TimeUnit.MINUTES.toNanos(5);

  private static final Problem PROBLEM =
      new Problem(
          "dashboard-role",
          "",
          false,
          "The dashboard's role function fails",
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

  /** Limits the stack traces in the log, because every request calls the function. */
  synchronized void add(Exception failure) {
    failedAt = nanos.getAsLong();
    if (failedAt - loggedAt >= REPORT_NANOS) {
      loggedAt = failedAt;
      LOG.warn("The role function of a mounted dashboard threw an exception", failure);
    }
  }

  synchronized List<Problem> problems() {
    return nanos.getAsLong() - failedAt < REPORT_NANOS ? List.of(PROBLEM) : List.of();
  }
}
