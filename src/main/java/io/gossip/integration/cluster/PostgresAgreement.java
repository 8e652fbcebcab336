package io.gossip.integration.cluster;

import io.gossip.shareddata.postgres.PostgresBackend;
import io.gossip.shareddata.postgres.PostgresBackend.Direct;
import io.gossip.shareddata.postgres.PostgresBackend.Pooled;
import io.gossip.shareddata.postgres.PostgresBackend.Settings;
import io.gossip.shareddata.postgres.PostgresBackend.Source;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.spi.cluster.ClusteredNode;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.sqlclient.Pool;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Stores maps, locks and counters in PostgreSQL, where they survive a restart of all nodes. It uses
 * the tables {@code gossip_map}, {@code gossip_counter} and {@code gossip_lock}, in the first
 * schema of the search path, and creates them if they are missing.
 *
 * <p>A lock is a lease that the node renews in the background. While the node holds any lock, it
 * reserves one connection for renewal, unless it uses a pool that has only one.
 *
 * <p>While the database is unavailable, calls wait for it until {@link #timeoutMillis}. No result
 * comes from a standby.
 *
 * <p>An instance serves one node. Configure it before the node starts.
 */
public final class PostgresAgreement implements Agreement {
  private static final int DEFAULT_MAX_CONNECTIONS = 5;

  private Source source;
  private long leaseMillis = 10_000;
  private long timeoutMillis = 30_000;
  private boolean purgeLocks;
  private volatile Handler<String> onLockLost = name -> {};
  private volatile @Nullable PostgresBackend started;

  /**
   * Opens connections of its own, on its own threads, and closes them when the node leaves. They
   * follow the host name to a new primary, even if the old one has gone silent.
   *
   * @param database is copied
   * @since 0.9.0
   */
  public PostgresAgreement(PgConnectOptions database) {
    Objects.requireNonNull(database, "database");
    source = new Direct(new PgConnectOptions(database), DEFAULT_MAX_CONNECTIONS);
  }

  /**
   * Uses a pool that the application owns and closes. A pool cannot close a silent connection, so
   * after a failover from a host that is gone, calls can fail for about 15 minutes. Prefer {@link
   * #PostgresAgreement(PgConnectOptions)}.
   *
   * @param pool a vertx-pg-client pool, built without a Vert.x instance or with one other than the
   *     clustered instance, which closes its own pools before its locks are released. A pool that
   *     the supplier of {@code Gossip.start} builds with the application's instance closes with the
   *     member
   */
  public PostgresAgreement(Pool pool) {
    source = new Pooled(Objects.requireNonNull(pool, "pool"));
  }

  /**
   * Sets how many connections the backend uses for calls and leases. It opens them as needed, and
   * two more while a statement has had no response for 3 s.
   *
   * @param connections at least 2; the default is 5
   * @throws IllegalStateException if the backend uses a pool, which has its own size
   * @since 0.9.0
   */
  public PostgresAgreement maxConnections(int connections) {
    checkNotStarted("maxConnections");
    if (!(source instanceof Direct direct)) {
      throw new IllegalStateException("maxConnections does not apply to a pool; set its maxSize");
    }
    if (connections < 2) {
      throw new IllegalArgumentException("maxConnections must be at least 2, was " + connections);
    }
    source = new Direct(direct.database(), connections);
    return this;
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
   * Sets the deadline for each statement, including the wait for a connection or a failover.
   *
   * @param millis at least 1; the default is 30,000
   */
  public PostgresAgreement timeoutMillis(long millis) {
    timeoutMillis = checkMillis("timeoutMillis", millis, 1);
    return this;
  }

  /** Sets whether the rows of free locks are deleted once a minute. The default is false. */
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
    var settings =
        new Settings(leaseMillis, timeoutMillis, purgeLocks, name -> onLockLost.handle(name));
    var backend = new PostgresBackend(vertx, self, source, settings);
    started = backend;
    backend.start();
  }

  @Override
  public <K, V> Future<AsyncMap<K, V>> map(String name) {
    return Future.succeededFuture(started().map(name));
  }

  @Override
  public Future<Lock> lock(String name, long timeoutMillis) {
    return started().lock(name, timeoutMillis);
  }

  @Override
  public Future<Counter> counter(String name) {
    return started().counter(name);
  }

  @Override
  public Future<Long> increment(String name, long ttlMillis) {
    return started().increment(name, ttlMillis);
  }

  @Override
  public Future<Void> leave() {
    PostgresBackend node = started;
    return node == null ? Future.succeededFuture() : node.leave();
  }

  /** Runs the periodic purge immediately. */
  Future<Void> purge() {
    return started().purge();
  }

  private PostgresBackend started() {
    PostgresBackend node = started;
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
