package io.gossip.shareddata.postgres;

import io.gossip.shareddata.postgres.PostgresFailures.Misconfigured;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.sqlclient.Tuple;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically deletes expired map entries, counters at zero and, if enabled, the rows of free
 * locks.
 */
final class PostgresPurge {
  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");
  private static final long INTERVAL_MILLIS = 60_000;

  /** Keeps each transaction, and the locks that it holds, short. */
  private static final int BATCH = 1_000;

  /** Uses now() because the volatile clock_timestamp() would rule out the index. */
  private static final String ENTRIES =
      """
      WITH deleted AS (
        DELETE FROM gossip_map WHERE ctid = ANY (ARRAY(
          SELECT ctid FROM gossip_map WHERE ends <= now() LIMIT $1 FOR UPDATE SKIP LOCKED))
        RETURNING 1)
      SELECT count(*) FROM deleted""";

  /**
   * A missing row reads as 0, so no call can tell the difference. This scans the table, because an
   * index on the value would slow down every increment.
   */
  private static final String COUNTERS =
      """
      WITH deleted AS (
        DELETE FROM gossip_counter WHERE ctid = ANY (ARRAY(
          SELECT ctid FROM gossip_counter WHERE value = 0 LIMIT $1 FOR UPDATE SKIP LOCKED))
        RETURNING 1)
      SELECT count(*) FROM deleted""";

  /** Acquisitions queue behind this request, so it gives up quickly. */
  private static final String EXCLUDE_ACQUISITIONS =
      "SET LOCAL lock_timeout = '500ms'; SELECT pg_advisory_xact_lock("
          + PostgresLocks.PURGE_KEY
          + ")";

  private static final String LOCKS =
      """
      WITH deleted AS (
        DELETE FROM gossip_lock WHERE ctid = ANY (ARRAY(
          SELECT ctid FROM gossip_lock WHERE until <= now() LIMIT $1 FOR UPDATE SKIP LOCKED))
        RETURNING fence),
      raised AS (
        INSERT INTO gossip_counter SELECT $2, max(fence) FROM deleted HAVING count(*) > 0
        ON CONFLICT (name) DO UPDATE SET value = greatest(gossip_counter.value, excluded.value))
      SELECT count(*) FROM deleted""";

  private final PostgresDatabase database;
  private final PostgresThread thread;
  private final boolean locks;
  private PostgresThread.Timer next = PostgresThread.Timer.NONE;
  private boolean closed;

  PostgresPurge(PostgresDatabase database, PostgresThread thread, boolean locks) {
    this.database = database;
    this.thread = thread;
    this.locks = locks;
  }

  void schedule() {
    if (!closed) {
      next = thread.schedule(INTERVAL_MILLIS, () -> run().onComplete(done -> schedule()));
    }
  }

  Future<Void> run() {
    Future<Void> purged = delete(ENTRIES).compose(entries -> delete(COUNTERS));
    if (locks) {
      Tuple values = Tuple.of(BATCH, PostgresLocks.FENCE_FLOOR);
      purged =
          purged.compose(
              counters -> Future.future(done -> delete(EXCLUDE_ACQUISITIONS, LOCKS, values, done)));
    }
    return purged.onFailure(this::failed);
  }

  /** A cause that holds back other calls as well has been logged already. */
  private void failed(Throwable failure) {
    if (!closed && !(failure instanceof Misconfigured) && database.obstacle(ENTRIES) == null) {
      LOG.warn("Cannot purge expired rows from PostgreSQL: {}", failure.getMessage());
    }
  }

  void close() {
    closed = true;
    next.cancel();
  }

  private Future<Void> delete(String sql) {
    return Future.future(done -> delete("", sql, Tuple.of(BATCH), done));
  }

  private void delete(String setup, String sql, Tuple values, Promise<Void> done) {
    database
        .execute(setup, sql, values, false)
        .onComplete(
            rows -> {
              if (closed || rows.iterator().next().getLong(0) < BATCH) {
                done.complete();
              } else {
                delete(setup, sql, values, done);
              }
            },
            done::fail);
  }
}
