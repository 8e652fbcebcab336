package io.gossip.app;

import io.vertx.core.Future;
import java.time.Instant;

/**
 * The work of a {@linkplain Gossip#schedule(String, java.time.Duration, ScheduledJob) scheduled
 * job}.
 *
 * @since 0.9.0
 */
@FunctionalInterface
public interface ScheduledJob {
  /**
   * Starts a run, which lasts until the future completes. An exception fails the run.
   *
   * @param due the time for which the run was scheduled. A repeated run has the same, so it can
   *     serve as an idempotency key. A late run has the first of the times that it replaces
   * @param token a fencing token, greater than that of every earlier run of the job
   */
  Future<?> run(Instant due, long token);
}
