package io.gossip.integration.cluster;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.spi.cluster.ClusteredNode;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maps, locks and counters in the application's PostgreSQL, where they survive a restart of all
 * nodes. It makes its tables {@code gossip_map}, {@code gossip_counter} and {@code gossip_lock}.
 *
 * <p>A lock is had for ten seconds by the database's clock and renewed while the node lives; that
 * of a killed node is free after them.
 */
public final class PostgresAgreement implements Agreement {
  private static final Logger LOG = LoggerFactory.getLogger(GossipClusterManager.class);

  private static final String SCHEMA =
      """
      SELECT set_config('client_min_messages', 'warning', true);
      SELECT pg_advisory_xact_lock(hashtext('io.gossip'));
      CREATE TABLE IF NOT EXISTS gossip_map (
        map text, key bytea, value bytea NOT NULL, ends timestamptz, PRIMARY KEY (map, key));
      CREATE INDEX IF NOT EXISTS gossip_map_ends ON gossip_map (ends);
      CREATE TABLE IF NOT EXISTS gossip_counter (name text PRIMARY KEY, value bigint NOT NULL);
      CREATE TABLE IF NOT EXISTS gossip_lock (
        name text PRIMARY KEY, node text NOT NULL, holder uuid NOT NULL, fence bigint NOT NULL,
        until timestamptz NOT NULL);
      """;

  /** The row stays when a lock is free: it keeps the number that the next holder's exceeds. */
  private static final String LOCK =
      """
      INSERT INTO gossip_lock VALUES ($1, $2, $3, 1, clock_timestamp() + interval '10 s')
      ON CONFLICT (name) DO UPDATE SET node = excluded.node, holder = excluded.holder,
        fence = gossip_lock.fence + 1, until = clock_timestamp() + interval '10 s'
      WHERE gossip_lock.until <= clock_timestamp() RETURNING fence""";

  private static final long RENEW_MILLIS = 3_000;
  private static final long PURGE_MILLIS = 60_000;
  private static final long TRY_MILLIS = 50;

  private final Pool pool;

  /** What this node has and renews; a lock whose release did not arrive ends by itself. */
  private final Set<UUID> held = ConcurrentHashMap.newKeySet();

  private @Nullable Future<Void> tables;
  private @Nullable Vertx vertx;
  private String node = "";

  /**
   * Over a pool of the application, which also closes it.
   *
   * @param pool of vertx-pg-client, made by another Vert.x or without one: the clustered one closes
   *     what is its own before its locks are released
   */
  public PostgresAgreement(Pool pool) {
    this.pool = pool;
  }

  @Override
  public void joined(Vertx clustered, ClusteredNode self) {
    vertx = clustered;
    node = self.getNodeId();
    clustered.setPeriodic(RENEW_MILLIS, due -> renew());
    clustered.setPeriodic(
        PURGE_MILLIS, due -> run("DELETE FROM gossip_map WHERE ends <= clock_timestamp()"));
  }

  private void renew() {
    if (!held.isEmpty()) {
      Object holders = held.toArray(new UUID[0]);
      run(
          "UPDATE gossip_lock SET until = clock_timestamp() + interval '10 s'"
              + " WHERE holder = ANY ($1) AND until > clock_timestamp()",
          holders);
    }
  }

  /** Done when the tables are there; a database that was not there is asked again. */
  private synchronized Future<Void> ready() {
    Future<Void> made = tables;
    if (made == null || made.failed()) {
      made = pool.withTransaction(connection -> connection.query(SCHEMA).execute()).mapEmpty();
      tables = made;
    }
    return made;
  }

  /** What is repeated anyway may fail. */
  private void run(String sql, Object... values) {
    ask(sql, values)
        .onFailure(problem -> LOG.warn("PostgreSQL refused {}: {}", sql, problem.getMessage()));
  }

  private Vertx vertx() {
    Vertx joined = vertx;
    if (joined == null) {
      throw new IllegalStateException("this Vert.x has not joined its cluster");
    }
    return joined;
  }

  /** Ends on the caller's context. */
  Future<RowSet<Row>> ask(String sql, Object... values) {
    Promise<RowSet<Row>> done = Promise.promise();
    var context = vertx().getOrCreateContext();
    ready()
        .compose(there -> pool.preparedQuery(sql).execute(Tuple.from(List.of(values))))
        .onComplete(
            rows -> context.runOnContext(now -> done.complete(rows)),
            problem -> context.runOnContext(now -> done.fail(problem)));
    return done.future();
  }

  @Override
  public <K, V> Future<AsyncMap<K, V>> map(String name) {
    return Future.succeededFuture(new PostgresMap<>(this, name));
  }

  @Override
  public Future<Lock> lock(String name, long timeoutMillis) {
    Promise<Lock> done = Promise.promise();
    // Differences alone: an end would lie in the past for who waits for ever.
    long start = System.nanoTime();
    long wait = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    attempt(name, UUID.randomUUID(), () -> System.nanoTime() - start >= wait, done);
    return done.future();
  }

  private void attempt(String name, UUID holder, BooleanSupplier late, Promise<Lock> done) {
    ask(LOCK, name, node, holder)
        .onComplete(
            rows -> {
              if (rows.size() > 0) {
                held.add(holder);
                done.complete(new Held(name, holder, rows.iterator().next().getLong(0)));
              } else if (late.getAsBoolean()) {
                done.fail(new TimeoutException("Timed out waiting to get lock " + name));
              } else {
                vertx().setTimer(TRY_MILLIS, due -> attempt(name, holder, late, done));
              }
            },
            done::fail);
  }

  private final class Held implements FencedLock {
    private final String name;
    private final UUID holder;
    private final long fence;

    Held(String name, UUID holder, long fence) {
      this.name = name;
      this.holder = holder;
      this.fence = fence;
    }

    @Override
    public long fence() {
      return fence;
    }

    @Override
    public Future<Boolean> held() {
      return ask(
              "SELECT 1 FROM gossip_lock"
                  + " WHERE name = $1 AND holder = $2 AND until > clock_timestamp()",
              name,
              holder)
          .map(rows -> rows.size() > 0);
    }

    @Override
    public void release() {
      held.remove(holder);
      run(
          "UPDATE gossip_lock SET until = '-infinity' WHERE name = $1 AND holder = $2",
          name,
          holder);
    }
  }

  @Override
  public Future<Counter> counter(String name) {
    return Future.succeededFuture(new PostgresCounter(this, name));
  }

  @Override
  public Future<Void> leave() {
    return pool.preparedQuery("UPDATE gossip_lock SET until = '-infinity' WHERE node = $1")
        .execute(Tuple.of(node))
        .mapEmpty();
  }
}
