package io.gossip.shareddata.postgres;

import io.gossip.integration.cluster.FencedLock;
import io.gossip.shareddata.postgres.PostgresLeases.Lease;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Lock;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.SqlConnection;
import io.vertx.sqlclient.Tuple;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Acquires locks. This node's callers queue per lock, and only the first one polls the database.
 * Confined to the {@link PostgresThread}, except for {@link #lock} and the locks that it returns.
 */
final class PostgresLocks {
  /** The counter that holds the highest fencing token of all purged rows. */
  static final String FENCE_FLOOR = "io.gossip.lock.fence";

  /** The advisory lock that prevents a purge between reading the floor and inserting a row. */
  static final String PURGE_KEY = "hashtext('io.gossip.lock.purge')";

  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");
  private static final long POLL_MILLIS = 50;
  private static final long RETRY_MILLIS = 200;

  /** A free lock is granted even with a timeout of zero, so the first response gets this long. */
  private static final long FIRST_RESPONSE_MILLIS = 1_000;

  /** The same for a node that has yet to connect and check its tables. */
  private static final long COLD_START_MILLIS = 5_000;

  /** How long a lock is passed between local callers before other nodes get a chance. */
  private static final long TURN_MILLIS = 500;

  private static final String EXCLUDE_PURGE =
      "SELECT pg_advisory_xact_lock_shared(" + PURGE_KEY + ")";

  /**
   * Unlike an upsert, this does not lock the row of a held lock, so polling cannot delay renewal.
   * Matching the holder recovers a grant whose response was lost.
   */
  private static final String ACQUIRE =
      """
      WITH updated AS (
        UPDATE gossip_lock SET node = $2, holder = $3, fence = fence + 1,
          until = clock_timestamp() + $4::float8 * interval '1 ms'
        WHERE name = $1 AND (until <= clock_timestamp() OR holder = $3) RETURNING fence),
      inserted AS (
        INSERT INTO gossip_lock
        SELECT $1, $2, $3, 1 + coalesce((SELECT value FROM gossip_counter WHERE name = $5), 0),
          clock_timestamp() + $4::float8 * interval '1 ms'
        WHERE NOT EXISTS (SELECT 1 FROM gossip_lock WHERE name = $1)
        ON CONFLICT (name) DO NOTHING RETURNING fence)
      SELECT fence FROM updated UNION ALL SELECT fence FROM inserted""";

  private final Vertx vertx;
  private final PostgresDatabase database;
  private final PostgresThread thread;
  private final PostgresLeases leases;
  private final String node;
  private final Handler<String> onLost;
  private final Map<String, LockQueue> queues = new HashMap<>();
  private boolean closed;

  PostgresLocks(
      Vertx vertx,
      PostgresDatabase database,
      PostgresThread thread,
      PostgresLeases leases,
      String node,
      Handler<String> onLost) {
    this.vertx = vertx;
    this.database = database;
    this.thread = thread;
    this.leases = leases;
    this.node = node;
    this.onLost = onLost;
  }

  Future<Lock> lock(String name, long timeoutMillis) {
    Context caller = vertx.getOrCreateContext();
    long start = PostgresThread.now();
    return thread
        .call(caller, () -> enqueue(name, timeoutMillis, caller))
        .compose(
            lock -> {
              if (lock.lease.isValid()) {
                lock.delivered = true;
                return Future.succeededFuture(lock);
              }
              // The lease ended before the caller's context could run.
              lock.release();
              long remaining = timeoutMillis - (PostgresThread.now() - start);
              return remaining > 0
                  ? lock(name, remaining)
                  : Future.failedFuture(timeout(name, null));
            });
  }

  /** Fails all waiters and releases all locks, including those granted in the meantime. */
  Future<Void> close() {
    closed = true;
    List<Future<?>> pending = new ArrayList<>();
    for (LockQueue queue : List.copyOf(queues.values())) {
      queue.failAll(left(queue.name));
      pending.add(queue.attempt);
    }
    pending.add(leases.releaseAll());
    return Future.join(pending).transform(done -> leases.releaseAll());
  }

  private Future<HeldLock> enqueue(String name, long timeoutMillis, Context caller) {
    if (closed) {
      return Future.failedFuture(left(name));
    }
    boolean first = !queues.containsKey(name);
    LockQueue queue = queues.computeIfAbsent(name, LockQueue::new);
    Future<HeldLock> result = queue.add(timeoutMillis, caller);
    if (first) {
      queue.poll();
    }
    return result;
  }

  private static IllegalStateException left(String name) {
    return new IllegalStateException("Cannot get lock " + name + ": the node has left the cluster");
  }

  private static TimeoutException timeout(String name, @Nullable Throwable cause) {
    TimeoutException timeout = new TimeoutException("Timed out waiting to get lock " + name);
    timeout.initCause(cause);
    return timeout;
  }

  private static final class Waiter {
    final Promise<HeldLock> result = Promise.promise();
    final Context context;

    /** The queue's number of attempts when this waiter arrived. */
    final long arrivedAfter;

    PostgresThread.Timer timer = PostgresThread.Timer.NONE;

    Waiter(Context context, long arrivedAfter) {
      this.context = context;
      this.arrivedAfter = arrivedAfter;
    }
  }

  /** Exists while this node holds or waits for a lock. */
  private final class LockQueue {
    private final String name;
    private final Set<Waiter> waiters = new LinkedHashSet<>();

    /** Waiters whose timeout has elapsed before the database said whether the lock is free. */
    private final Set<Waiter> overdue = new HashSet<>();

    private UUID holder = UUID.randomUUID();
    private Future<?> attempt = Future.succeededFuture();
    private long attempts;
    private long lastRefused;
    private long turnStart = PostgresThread.now();
    private @Nullable Lease current;
    private @Nullable Throwable lastFailure;

    /** Whether the row may name {@link #holder} although no response said so. */
    private boolean uncertain;

    LockQueue(String name) {
      this.name = name;
    }

    Future<HeldLock> add(long timeoutMillis, Context caller) {
      Waiter waiter = new Waiter(caller, attempts);
      waiters.add(waiter);
      long minimum = database.isReady() ? FIRST_RESPONSE_MILLIS : COLD_START_MILLIS;
      waiter.timer =
          thread.schedule(
              timeoutMillis,
              () -> {
                if (sawLockHeld(waiter)) {
                  timeOut(waiter);
                } else {
                  overdue.add(waiter);
                  waiter.timer = thread.schedule(minimum - timeoutMillis, () -> timeOut(waiter));
                }
              });
      return waiter
          .result
          .future()
          .onComplete(
              done -> {
                waiter.timer.cancel();
                waiters.remove(waiter);
                overdue.remove(waiter);
              });
    }

    void failAll(Throwable failure) {
      List.copyOf(waiters).forEach(waiter -> waiter.result.fail(failure));
    }

    void poll() {
      if (waiters.isEmpty()) {
        queues.remove(name);
        if (uncertain) {
          discard();
        }
        return;
      }
      attempts++;
      attempt = database.borrow(ACQUIRE, this::acquire).onFailure(this::failed);
    }

    private Future<RowSet<Row>> acquire(SqlConnection connection) {
      if (waiters.isEmpty()) {
        database.giveBack(connection);
        poll();
        return Future.succeededFuture();
      }
      long number = attempts;
      long sentAt = PostgresThread.now();
      uncertain = true;
      Tuple values = Tuple.of(name, node, holder, (double) leases.leaseMillis(), FENCE_FLOOR);
      return database
          .transaction(connection, EXCLUDE_PURGE, ACQUIRE, values)
          .andThen(
              response -> {
                // After a timeout, a retry or discard() takes care of a possible grant.
                if (response.failed() || number != attempts || attempt.failed()) {
                  database.giveBack(connection);
                } else {
                  answered(response.result(), sentAt);
                  // Handed over directly, because a busy pool might not lend it again in time.
                  leases.offer(connection);
                }
              });
    }

    private void answered(RowSet<Row> rows, long sentAt) {
      uncertain = false;
      lastFailure = null;
      if (rows.size() == 0) {
        lastRefused = attempts;
        turnStart = PostgresThread.now();
        thread.schedule(POLL_MILLIS, this::poll);
      } else if (PostgresThread.now() - sentAt > leases.leaseMillis() / 2) {
        // Too little of the lease may be left to renew it. The same holder acquires a fresh one.
        uncertain = true;
        thread.execute(this::poll);
      } else {
        grant(rows.iterator().next().getLong(0), sentAt);
      }
      overdue.stream().filter(this::sawLockHeld).toList().forEach(this::timeOut);
    }

    private void grant(long fence, long sentAt) {
      Lease lease;
      if (waiters.isEmpty()) {
        lease = discard();
      } else {
        Waiter first = waiters.iterator().next();
        HeldLock lock = new HeldLock(name, holder, fence, sentAt, first.context);
        lease = lock.lease;
        first.result.complete(lock);
      }
      current = lease;
      holder = UUID.randomUUID();
      lease.ended().onComplete(done -> next());
    }

    /** Releases a grant that no caller is waiting for. */
    private Lease discard() {
      Lease lease = leases.start(name, holder, PostgresThread.now(), reason -> {});
      lease.release();
      return lease;
    }

    private void next() {
      long pause = 0;
      if (!waiters.isEmpty() && PostgresThread.now() - turnStart >= TURN_MILLIS) {
        pause = 2 * POLL_MILLIS;
        turnStart = PostgresThread.now() + pause;
      }
      thread.schedule(pause, this::poll);
    }

    private void failed(Throwable failure) {
      if (failure instanceof IllegalStateException || failure instanceof IllegalArgumentException) {
        // The transaction was rolled back, so there is no grant to release.
        uncertain = false;
        failAll(failure);
      } else if (lastFailure == null && !waiters.isEmpty()) {
        LOG.warn("Cannot get lock {} from PostgreSQL, retrying: {}", name, failure.getMessage());
      }
      lastFailure = failure;
      thread.schedule(waiters.isEmpty() ? 0 : RETRY_MILLIS, this::poll);
    }

    private boolean sawLockHeld(Waiter waiter) {
      return lastRefused > waiter.arrivedAfter || (current != null && current.isValid());
    }

    private void timeOut(Waiter waiter) {
      Throwable obstacle = sawLockHeld(waiter) ? null : database.obstacle(ACQUIRE);
      waiter.result.fail(timeout(name, obstacle == null ? lastFailure : obstacle));
    }
  }

  private final class HeldLock implements FencedLock {
    private final Lease lease;
    private final long fence;

    /** Whether the caller has received this lock. Accessed on the caller's context. */
    private boolean delivered;

    HeldLock(String name, UUID holder, long fence, long sentAt, Context caller) {
      this.fence = fence;
      this.lease = leases.start(name, holder, sentAt, reason -> lost(name, reason, caller));
    }

    private void lost(String name, String reason, Context caller) {
      LOG.error(
          "Lost lock {} (fencing token {}): {}. Another node may now hold it", name, fence, reason);
      caller.runOnContext(
          ignored -> {
            if (delivered) {
              onLost.handle(name);
            }
          });
    }

    @Override
    public long fence() {
      return fence;
    }

    @Override
    public Future<Boolean> held() {
      return thread.call(vertx.getOrCreateContext(), lease::check);
    }

    @Override
    public void release() {
      thread.execute(lease::release);
    }
  }
}
