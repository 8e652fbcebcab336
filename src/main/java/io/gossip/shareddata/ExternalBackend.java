package io.gossip.shareddata;

import io.gossip.integration.cluster.Agreement;
import io.gossip.integration.cluster.PostgresAgreement;
import io.gossip.node.runtime.SharedDataAdmin;
import io.gossip.shareddata.calls.DataCalls;
import io.gossip.shareddata.nodes.InnerPeer;
import io.vertx.core.Future;
import io.vertx.core.shareddata.Lock;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An agreement that the application has passed, which keeps the data outside the nodes. */
final class ExternalBackend implements Backend {
  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");
  private static final long LOG_MILLIS = 300_000;

  private final Agreement agreement;
  private final LongSupplier clock;
  private volatile long silentUntil;

  ExternalBackend(Agreement agreement, LongSupplier clock) {
    this.agreement = agreement;
    this.clock = clock;
    this.silentUntil = clock.getAsLong();
  }

  @Override
  public Agreement agreement() {
    return agreement;
  }

  @Override
  public String name() {
    return agreement instanceof PostgresAgreement ? "postgresql" : "custom";
  }

  @Override
  public SharedDataAdmin admin(InnerPeer peer) {
    return SharedDataAdmin.refusing(
        agreement instanceof PostgresAgreement
            ? "shared data is stored in PostgreSQL, not on the nodes. Back it up with pg_dump; nodes can be stopped at any time"
            : "shared data is stored by the application's own Agreement, not in Raft");
  }

  /** A candidate takes every failure for a refusal, so only the log can name another cause. */
  @Override
  public Future<Lock> lockWithin(String name, long timeoutMillis) {
    return agreement.lock(name, timeoutMillis).onFailure(failure -> log(name, failure));
  }

  private void log(String name, Throwable failure) {
    long now = clock.getAsLong();
    boolean timeout = failure instanceof TimeoutException || DataCalls.isLockTimeout(failure);
    if (!timeout && now >= silentUntil) {
      silentUntil = now + LOG_MILLIS;
      LOG.warn("Cannot get lock {} for a singleton or leader: {}", name, failure.getMessage());
    }
  }

  @Override
  public Future<Void> leave(long handoverMillis) {
    silentUntil = Long.MAX_VALUE;
    return agreement.leave();
  }
}
