package io.gossip.shareddata.postgres;

import io.gossip.shareddata.calls.BackendHost;
import io.gossip.shareddata.postgres.PostgresFailures.Misconfigured;
import io.gossip.shareddata.postgres.PostgresSchema.ForeignTables;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.spi.cluster.ClusteredNode;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.sqlclient.Pool;
import java.util.Optional;

/** The parts of one node's PostgreSQL backend, from its join to its leave. Thread-safe. */
public final class PostgresBackend {
  /** A silent database must not block the start. */
  private static final long START_MILLIS = 5_000;

  private static final long START_CHECK_MILLIS = 50;

  /** An unreachable database must not block shutdown: the leases expire anyway. */
  private static final long LEAVE_MILLIS = 2_500;

  private static final long CLOSE_MILLIS = 250;
  private static final String MISCONFIGURED =
      "this member cannot use PostgreSQL with its settings; its log names the cause";

  /** Where the connections come from. */
  public sealed interface Source {}

  /** A pool that the application owns. */
  public record Pooled(Pool pool) implements Source {}

  /** A server to which the backend connects itself. */
  public record Direct(PgConnectOptions database, int maxConnections) implements Source {}

  /** See the methods of {@code PostgresAgreement} with these names. */
  public record Settings(
      long leaseMillis, long timeoutMillis, boolean purgeLocks, Handler<String> onLockLost) {}

  private final Vertx vertx;
  private final long leaseMillis;
  private final PostgresThread thread = new PostgresThread();
  private final Optional<BackendHost> host;
  private final PostgresDatabase database;
  private final PostgresLocks locks;
  private final PostgresPurge purge;
  private final Promise<Void> started = Promise.promise();
  private boolean leaving;

  /** Creates a backend, which does nothing before {@link #start}. */
  public PostgresBackend(Vertx vertx, ClusteredNode node, Source source, Settings settings) {
    this.vertx = vertx;
    this.leaseMillis = settings.leaseMillis();
    this.host = node instanceof BackendHost member ? Optional.of(member) : Optional.empty();
    long timeoutMillis = settings.timeoutMillis();
    var transactions = new Transactions(timeoutMillis, leaseMillis);
    var backoff = new Backoff(thread, fault -> host.ifPresent(member -> member.report(fault)));
    Connections connections =
        switch (source) {
          case Pooled(Pool pool) -> new ApplicationPool(pool, thread);
          case Direct direct ->
              new OwnConnections(
                  new Sockets(direct.database(), vertx),
                  transactions,
                  thread,
                  direct.maxConnections(),
                  timeoutMillis,
                  failure -> backoff.log(PostgresFailures.ofLogin(failure)));
        };
    database =
        new PostgresDatabase(connections, transactions, backoff, vertx, thread, timeoutMillis);
    var leases = new PostgresLeases(database, thread, leaseMillis);
    locks =
        new PostgresLocks(vertx, database, thread, leases, node.getNodeId(), settings.onLockLost());
    purge = new PostgresPurge(database, thread, settings.purgeLocks());
  }

  /**
   * Connects, so that a wrong setting shows before the first call. Only foreign tables fail the
   * member's start: the database may be down, or a migration may be about to grant a privilege.
   */
  public void start() {
    Future<Void> checked =
        thread.call(
            vertx.getOrCreateContext(),
            () -> {
              purge.schedule();
              thread.schedule(START_MILLIS, started::tryComplete);
              findTables();
              return started.future();
            });
    host.ifPresent(member -> member.startAfter(checked));
  }

  private void findTables() {
    if (leaving) {
      return;
    }
    database
        .ready()
        .onComplete(
            _ -> {
              host.ifPresent(member -> member.notReady(""));
              started.tryComplete();
            },
            failure -> {
              if (failure instanceof ForeignTables) {
                started.tryFail(failure);
              }
              if (failure instanceof Misconfigured && !started.future().isComplete()) {
                // This stops a rolling update. A member that was ready once stays ready.
                host.ifPresent(member -> member.notReady(MISCONFIGURED));
              }
              started.tryComplete();
              thread.schedule(START_CHECK_MILLIS, this::findTables);
            });
  }

  public <K, V> AsyncMap<K, V> map(String name) {
    return new PostgresMap<>(database, name);
  }

  public Future<Lock> lock(String name, long timeoutMillis) {
    if (name.indexOf('\0') >= 0) {
      // Checked here because locks are released in batches, which one invalid name would fail.
      return Future.failedFuture(
          new IllegalArgumentException(
              "Lock name must not contain NUL, was " + name.replace("\0", "\\0")));
    }
    return locks.lock(name, timeoutMillis);
  }

  public Future<Counter> counter(String name) {
    if (name.equals(PostgresLocks.FENCE_FLOOR)) {
      return Future.failedFuture(
          new IllegalArgumentException("Counter name " + name + " is reserved for fencing tokens"));
    }
    return Future.succeededFuture(new PostgresCounter(database, name));
  }

  public Future<Long> increment(String name, long ttlMillis) {
    return PostgresMap.increment(database, name, ttlMillis);
  }

  /** Runs the periodic purge immediately. */
  public Future<Void> purge() {
    return thread.call(vertx.getOrCreateContext(), purge::run);
  }

  /** Lets the calls in progress end, releases all locks, and closes the backend's connections. */
  public Future<Void> leave() {
    return thread.call(
        vertx.getOrCreateContext(),
        () -> {
          leaving = true;
          purge.close();
          Future<Void> released =
              thread.within(
                  LEAVE_MILLIS,
                  locks.close(),
                  () ->
                      "Cannot release locks in PostgreSQL; they expire within "
                          + leaseMillis
                          + " ms");
          return Future.join(released, thread.atMost(LEAVE_MILLIS, database.drain()))
              .transform(_ -> thread.atMost(CLOSE_MILLIS, database.close()))
              .transform(_ -> released);
        });
  }
}
