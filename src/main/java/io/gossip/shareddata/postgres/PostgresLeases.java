package io.gossip.shareddata.postgres;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.SqlConnection;
import io.vertx.sqlclient.Tuple;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews and releases this node's locks in batches, on a connection that stays reserved while any
 * lock is held. Confined to the {@link PostgresThread}.
 */
final class PostgresLeases {
  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");
  private static final long RETRY_MILLIS = 100;

  /** Time for the pool to start opening a second connection; it need not have connected yet. */
  private static final long PROBE_MILLIS = 100;

  private static final String UPDATE =
      """
      UPDATE gossip_lock SET until = CASE WHEN batch.released THEN '-infinity'
        ELSE clock_timestamp() + $4::float8 * interval '1 ms' END
      FROM unnest($1::text[], $2::uuid[], $3::bool[]) AS batch (name, holder, released)
      WHERE gossip_lock.name = batch.name AND gossip_lock.holder = batch.holder
        AND until > clock_timestamp()
      RETURNING batch.holder""";

  /** The Pool API does not expose the maximum size, so it has to be observed. */
  private enum Capacity {
    UNKNOWN,
    PROBING,
    ONE,
    SEVERAL
  }

  /** A lease as it was when its batch was sent. */
  private record Update(Lease lease, boolean released, Promise<Boolean> result) {}

  private final PostgresDatabase database;
  private final PostgresThread thread;
  private final long leaseMillis;
  private final long renewMillis;
  private final Set<Lease> active = new HashSet<>();
  private final Set<Lease> due = new LinkedHashSet<>();
  private @Nullable SqlConnection reserved;
  private Capacity capacity = Capacity.UNKNOWN;
  private boolean sending;
  private boolean connecting;
  private boolean failing;

  PostgresLeases(PostgresDatabase database, PostgresThread thread, long leaseMillis) {
    this.database = database;
    this.thread = thread;
    this.leaseMillis = leaseMillis;
    this.renewMillis = leaseMillis / 4;
  }

  /** One acquisition of a lock. */
  final class Lease {
    private final String name;
    private final UUID holder;
    private final Consumer<String> onLost;
    private final Promise<Void> ended = Promise.promise();
    private Promise<Boolean> nextResult = Promise.promise();
    private PostgresThread.Timer renewal = PostgresThread.Timer.NONE;
    private PostgresThread.Timer expiry = PostgresThread.Timer.NONE;
    private volatile long confirmedAt;
    private volatile boolean released;

    private Lease(String name, UUID holder, Consumer<String> onLost) {
      this.name = name;
      this.holder = holder;
      this.onLost = onLost;
    }

    /** Returns whether the lease is still valid as far as this node knows. Thread-safe. */
    boolean isValid() {
      return !released && !ended().isComplete() && PostgresThread.now() - confirmedAt < leaseMillis;
    }

    /** Completes when the database has confirmed the release or the lease is lost. */
    Future<Void> ended() {
      return ended.future();
    }

    /** Asks the database whether the lease is still valid, by renewing it. */
    Future<Boolean> check() {
      if (!isValid()) {
        return Future.succeededFuture(false);
      }
      Future<Boolean> result = nextResult.future();
      enqueue();
      return thread.within(
          renewMillis,
          result,
          () -> "PostgreSQL did not confirm lock " + name + " within " + renewMillis + " ms");
    }

    void release() {
      if (!released) {
        released = true;
        enqueue();
      }
    }

    private void enqueue() {
      if (active.contains(this)) {
        due.add(this);
        flush();
      }
    }

    /** Counts from the time of the request, so the lease ends here before it does on the server. */
    private void confirm(long sentAt) {
      confirmedAt = sentAt;
      renewal.cancel();
      expiry.cancel();
      long elapsed = PostgresThread.now() - sentAt;
      renewal = thread.schedule(renewMillis - elapsed, this::enqueue);
      expiry = thread.schedule(leaseMillis - elapsed, this::expire);
    }

    private void expire() {
      end("its lease could not be renewed within leaseMillis (" + leaseMillis + " ms)");
      flush();
    }

    private void end(String reason) {
      active.remove(this);
      due.remove(this);
      renewal.cancel();
      expiry.cancel();
      nextResult.complete(false);
      ended.complete();
      if (!released) {
        thread.execute(() -> onLost.accept(reason));
      }
    }
  }

  long leaseMillis() {
    return leaseMillis;
  }

  /**
   * Starts to renew a lease.
   *
   * @param sentAt when the statement that acquired it was sent
   * @param onLost receives the reason if the lease ends before it is released
   */
  Lease start(String name, UUID holder, long sentAt, Consumer<String> onLost) {
    Lease lease = new Lease(name, holder, onLost);
    active.add(lease);
    lease.confirm(sentAt);
    return lease;
  }

  /** Reserves the connection if one is needed, and otherwise returns it to the pool. */
  void offer(SqlConnection connection) {
    if (reserved == null && !sending) {
      reserved = connection;
    } else {
      database.giveBack(connection);
    }
    flush();
  }

  /** Releases all leases. */
  Future<Void> releaseAll() {
    List<Lease> all = List.copyOf(active);
    all.forEach(Lease::release);
    return Future.join(all.stream().map(Lease::ended).toList()).mapEmpty();
  }

  private void flush() {
    SqlConnection connection = reserved;
    if (sending) {
      return;
    }
    if (connection == null) {
      if (!due.isEmpty() && !connecting) {
        connect();
      }
    } else if (!due.isEmpty()) {
      reserved = null;
      send(connection);
    } else if (active.isEmpty() || !canReserve()) {
      reserved = null;
      database.giveBack(connection);
    }
  }

  private void connect() {
    connecting = true;
    Future<SqlConnection> connected = database.connect(UPDATE);
    thread
        .within(renewMillis, connected, () -> "no connection is available")
        .onComplete(
            connection -> connecting = false,
            failure -> retryLater(failure, () -> connecting = false));
    connected.onSuccess(this::offer);
  }

  private void send(SqlConnection connection) {
    List<Update> batch = new ArrayList<>();
    for (Lease lease : due) {
      batch.add(new Update(lease, lease.released, lease.nextResult));
      lease.nextResult = Promise.promise();
    }
    due.clear();
    sending = true;
    Tuple values =
        Tuple.tuple()
            .addArrayOfString(batch.stream().map(each -> each.lease.name).toArray(String[]::new))
            .addArrayOfUUID(batch.stream().map(each -> each.lease.holder).toArray(UUID[]::new))
            .addArrayOfBoolean(batch.stream().map(Update::released).toArray(Boolean[]::new))
            .addDouble((double) leaseMillis);
    long sentAt = PostgresThread.now();
    Future<RowSet<Row>> response = database.transaction(connection, "", UPDATE, values);
    // A silent connection may be dead, so the batch is repeated on another one. A late response
    // still counts.
    response.onSuccess(rows -> apply(batch, rows, sentAt));
    thread
        .within(renewMillis, response, () -> "no response within " + renewMillis + " ms")
        .onComplete(done -> sending = false)
        .onFailure(failure -> retryLater(failure, () -> repeat(batch)));
    response.onComplete(rows -> offer(connection), failure -> offerIfAlive(connection));
  }

  private void apply(List<Update> batch, RowSet<Row> rows, long sentAt) {
    failing = false;
    Set<UUID> updated = new HashSet<>();
    rows.forEach(row -> updated.add(row.getUUID(0)));
    for (Update update : batch) {
      Lease lease = update.lease;
      if (active.contains(lease)) {
        if (update.released || !updated.contains(lease.holder)) {
          lease.end("its lease has expired in the database");
        } else {
          lease.confirm(Math.max(sentAt, lease.confirmedAt));
        }
      }
      update.result.tryComplete(lease.isValid());
    }
  }

  private void repeat(List<Update> batch) {
    for (Update update : batch) {
      update.lease.nextResult.future().onSuccess(update.result::tryComplete);
      if (active.contains(update.lease)) {
        due.add(update.lease);
      }
    }
  }

  private void offerIfAlive(SqlConnection connection) {
    database
        .transaction(connection, "", "SELECT 1", Tuple.tuple())
        .onComplete(rows -> offer(connection), failure -> database.giveBack(connection));
  }

  private void retryLater(Throwable failure, Runnable prepare) {
    if (!failing && !active.isEmpty()) {
      failing = true;
      LOG.warn("Cannot renew or release locks in PostgreSQL, retrying: {}", failure.getMessage());
    }
    thread.schedule(
        RETRY_MILLIS,
        () -> {
          prepare.run();
          flush();
        });
  }

  /** Reserving a pool's only connection would deadlock a lock holder that runs a query. */
  private boolean canReserve() {
    if (database.capacity() > 1) {
      capacity = Capacity.SEVERAL;
    } else if (capacity == Capacity.UNKNOWN) {
      capacity = Capacity.PROBING;
      database.connect(UPDATE).onSuccess(database::giveBack);
      thread.schedule(PROBE_MILLIS, this::endProbe);
    }
    return capacity != Capacity.ONE;
  }

  private void endProbe() {
    if (capacity == Capacity.SEVERAL || database.capacity() > 1) {
      capacity = Capacity.SEVERAL;
      return;
    }
    if (database.capacity() == 0 || database.obstacle(UPDATE) != null) {
      capacity = Capacity.UNKNOWN; // The pool could not connect.
      return;
    }
    capacity = Capacity.ONE;
    LOG.warn(
        "The PostgreSQL pool has only one connection, so none is reserved for lease renewal and a"
            + " slow query can cause the loss of a lock. Set the pool's maxSize to at least 2");
    flush();
  }
}
