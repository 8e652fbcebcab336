package io.gossip.integration.cluster;

import io.gossip.shareddata.postgres.PostgresCounter;
import io.gossip.shareddata.postgres.PostgresDatabase;
import io.gossip.shareddata.postgres.PostgresLeases;
import io.gossip.shareddata.postgres.PostgresLocks;
import io.gossip.shareddata.postgres.PostgresMap;
import io.gossip.shareddata.postgres.PostgresPurge;
import io.gossip.shareddata.postgres.PostgresThread;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.spi.cluster.ClusteredNode;
import io.vertx.sqlclient.Pool;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Stores maps, locks and counters in PostgreSQL, where they survive a restart of all nodes. It uses
 * the tables {@code gossip_map}, {@code gossip_counter} and {@code gossip_lock}, and creates them
 * if they are missing.
 *
 * <p>A lock is a lease that the node renews in the background. While the node holds any lock, it
 * reserves one of the pool's connections for renewal, unless the pool has only one.
 *
 * <p>An instance serves one node. Configure it before the node starts.
 */
public final class PostgresAgreement implements Agreement {
  /** An unreachable database must not block shutdown: the leases expire anyway. */
  private static final long LEAVE_MILLIS = 2_500;

  private record Started(
      Vertx vertx, PostgresDatabase database, PostgresLocks locks, PostgresPurge purge) {}

  private final Pool pool;
  private final PostgresThread thread = new PostgresThread();
  private long leaseMillis = 10_000;
  private long timeoutMillis = 30_000;
  private boolean purgeLocks;
  private volatile Handler<String> onLockLost = name -> {};
  private volatile @Nullable Started started;

  /**
   * Uses a pool that the application owns and closes.
   *
   * @param pool a vertx-pg-client pool, built without a Vert.x instance or with one other than the
   *     clustered instance, which closes its own pools before its locks are released. A pool that
   *     the supplier of {@code Gossip.start} builds with the application's instance closes with the
   *     member
   */
  public PostgresAgreement(Pool pool) {
    this.pool = Objects.requireNonNull(pool, "pool");
  }

  /**
   * Sets how long a lock stays valid without renewal. A longer lease survives longer database
   * outages; a shorter one frees the locks of a crashed node sooner.
   *
   * @param millis at least 1,000; the default is 10,000
   */
  public PostgresAgreement leaseMillis(long millis) {
    leaseMillis = checkMillis("leaseMillis", millis, 1_000);
    return this;
  }

  /**
   * Sets the deadline for each statement, including the wait for a connection.
   *
   * @param millis at least 1; the default is 30,000
   */
  public PostgresAgreement timeoutMillis(long millis) {
    timeoutMillis = checkMillis("timeoutMillis", millis, 1);
    return this;
  }

  /**
   * Sets whether the rows of free locks are deleted once a minute. The default is false. Enable it
   * only when all nodes run a release that has this method: older nodes restart the fencing token
   * of a deleted row at 1.
   */
  public PostgresAgreement purgeLocks(boolean purge) {
    checkNotStarted("purgeLocks");
    purgeLocks = purge;
    return this;
  }

  /**
   * Sets a handler that receives the name of each lock whose lease ends before it is released. The
   * handler runs on the context that acquired the lock and may be set at any time.
   */
  public PostgresAgreement onLockLost(Handler<String> handler) {
    onLockLost = Objects.requireNonNull(handler, "handler");
    return this;
  }

  @Override
  public void joined(Vertx vertx, ClusteredNode self) {
    var database = new PostgresDatabase(pool, vertx, thread, timeoutMillis, leaseMillis);
    var leases = new PostgresLeases(database, thread, leaseMillis);
    var locks =
        new PostgresLocks(
            vertx, database, thread, leases, self.getNodeId(), name -> onLockLost.handle(name));
    var purge = new PostgresPurge(database, thread, purgeLocks);
    started = new Started(vertx, database, locks, purge);
    thread.execute(purge::schedule);
  }

  @Override
  public <K, V> Future<AsyncMap<K, V>> map(String name) {
    return Future.succeededFuture(new PostgresMap<>(started().database, name));
  }

  @Override
  public Future<Lock> lock(String name, long timeoutMillis) {
    if (name.indexOf('\0') >= 0) {
      // Checked here because locks are released in batches, which one invalid name would fail.
      return Future.failedFuture(
          new IllegalArgumentException(
              "Lock name must not contain NUL, was " + name.replace("\0", "\\0")));
    }
    return started().locks.lock(name, timeoutMillis);
  }

  @Override
  public Future<Counter> counter(String name) {
    if (name.equals(PostgresLocks.FENCE_FLOOR)) {
      return Future.failedFuture(
          new IllegalArgumentException("Counter name " + name + " is reserved for fencing tokens"));
    }
    return Future.succeededFuture(new PostgresCounter(started().database, name));
  }

  @Override
  public Future<Long> increment(String name, long ttlMillis) {
    return PostgresMap.increment(started().database, name, ttlMillis);
  }

  @Override
  public Future<Void> leave() {
    Started node = started;
    if (node == null) {
      return Future.succeededFuture();
    }
    return thread.call(
        node.vertx.getOrCreateContext(),
        () -> {
          node.purge.close();
          return thread.within(
              LEAVE_MILLIS,
              node.locks.close(),
              () ->
                  "Cannot release locks in PostgreSQL; they expire within " + leaseMillis + " ms");
        });
  }

  /** Runs the periodic purge immediately. */
  Future<Void> purge() {
    Started node = started();
    return thread.call(node.vertx.getOrCreateContext(), node.purge::run);
  }

  private Started started() {
    Started node = started;
    if (node == null) {
      throw new IllegalStateException("This node has not joined its cluster yet");
    }
    return node;
  }

  /** PostgreSQL's timeout settings are 32-bit integers. */
  private long checkMillis(String option, long millis, long minimum) {
    checkNotStarted(option);
    if (millis < minimum || millis > Integer.MAX_VALUE) {
      throw new IllegalArgumentException(
          option + " must be between " + minimum + " and " + Integer.MAX_VALUE + ", was " + millis);
    }
    return millis;
  }

  private void checkNotStarted(String option) {
    if (started != null) {
      throw new IllegalStateException(option + " must be set before the node starts");
    }
  }
}
