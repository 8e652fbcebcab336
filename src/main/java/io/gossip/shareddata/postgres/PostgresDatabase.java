package io.gossip.shareddata.postgres;

import static io.gossip.shareddata.postgres.PostgresFailures.NOT_APPLIED;
import static io.gossip.shareddata.postgres.PostgresFailures.UNKNOWN;

import io.gossip.shareddata.postgres.PostgresFailures.Misconfigured;
import io.gossip.shareddata.postgres.Transactions.ReadOnlyServer;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ConnectionPoolTooBusyException;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.SqlConnection;
import io.vertx.sqlclient.Tuple;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs calls, each with a deadline. A call waits while the database is unavailable, and is repeated
 * only if that cannot apply it twice. All methods except {@link #read}, {@link #write} and {@link
 * #ask} must be called on the {@link PostgresThread}.
 */
final class PostgresDatabase {
  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");
  private static final long RETRY_MILLIS = 100;

  /** What may wait during an outage, as with Raft. */
  private static final int MAX_WAITING_CALLS = 50_000;

  private static final long MAX_WAITING_BYTES = Runtime.getRuntime().maxMemory() / 4;

  /** The heap that a call takes apart from its data. */
  private static final long CALL_BYTES = 1_500;

  private final Connections connections;
  private final Transactions transactions;
  private final Backoff backoff;
  private final Vertx vertx;
  private final PostgresThread thread;
  private final long timeoutMillis;
  private final Set<Call<?>> calls = new HashSet<>();
  private long bytes;
  private @Nullable Future<Void> tables;
  private boolean draining;
  private boolean closed;

  PostgresDatabase(
      Connections connections,
      Transactions transactions,
      Backoff backoff,
      Vertx vertx,
      PostgresThread thread,
      long timeoutMillis) {
    this.connections = connections;
    this.transactions = transactions;
    this.backoff = backoff;
    this.vertx = vertx;
    this.thread = thread;
    this.timeoutMillis = timeoutMillis;
  }

  /** Runs a statement that changes nothing, and completes on the caller's context. */
  Future<RowSet<Row>> read(String sql, Object... values) {
    return ask("", sql, true, values);
  }

  /** Runs a statement at most once, and completes on the caller's context. */
  Future<RowSet<Row>> write(String sql, Object... values) {
    return ask("", sql, false, values);
  }

  /** Like {@link #read} or {@link #write}, after the setup of a {@link #transaction}. */
  Future<RowSet<Row>> ask(String setup, String sql, boolean repeatable, Object... values) {
    long size = CALL_BYTES;
    for (Object value : values) {
      size += value instanceof Buffer buffer ? buffer.length() : 0;
    }
    long callBytes = size;
    return thread.call(
        vertx.getOrCreateContext(),
        () -> {
          if (draining) {
            return Future.failedFuture(left(NOT_APPLIED));
          }
          boolean full = calls.size() >= MAX_WAITING_CALLS || bytes + callBytes > MAX_WAITING_BYTES;
          if (full && obstacle(sql) != null) {
            return Future.failedFuture(
                new RejectedExecutionException(
                    "Too many calls wait for PostgreSQL ("
                        + MAX_WAITING_CALLS
                        + ", or a quarter of the heap)"
                        + NOT_APPLIED));
          }
          bytes += callBytes;
          return execute(setup, sql, Tuple.from(values), repeatable)
              .onComplete(_ -> bytes -= callBytes);
        });
  }

  /** Runs a {@link #transaction} on a borrowed connection. */
  Future<RowSet<Row>> execute(String setup, String sql, Tuple values, boolean repeatable) {
    Function<SqlConnection, Future<RowSet<Row>>> action =
        connection ->
            transaction(connection, setup, sql, values).andThen(_ -> giveBack(connection));
    return new Call<>(sql, repeatable, action).start();
  }

  /**
   * Passes a connection to an action, which must give it back. The action is not started after the
   * deadline, so a call that timed out in a queue has no effect.
   *
   * @param sql the statement that the action will run
   */
  <T> Future<T> borrow(String sql, Function<SqlConnection, Future<T>> action) {
    return new Call<>(sql, false, action).start();
  }

  /** Borrows a connection for this statement. The caller must give it back. */
  Future<SqlConnection> connect(String sql) {
    return borrow(sql, Future::succeededFuture);
  }

  /** See {@link Transactions#run}. */
  Future<RowSet<Row>> transaction(
      SqlConnection connection, String setup, String sql, Tuple values) {
    return observe(sql, send(connection, setup, sql, values));
  }

  /** Backs off from a step that the database refuses, until it succeeds. */
  private <T> Future<T> observe(String step, Future<T> outcome) {
    return outcome
        .onSuccess(_ -> backoff.succeeded(step))
        .recover(
            cause -> {
              Throwable failure = PostgresFailures.ofStatement(cause);
              if (failure instanceof Misconfigured) {
                backoff.failed(step, failure);
              }
              return Future.failedFuture(failure);
            });
  }

  private Future<RowSet<Row>> send(
      SqlConnection connection, String setup, String sql, Tuple values) {
    return connections
        .send(connection, () -> transactions.run(connection, setup, sql, values))
        .andThen(
            response -> {
              if (response.cause() instanceof ReadOnlyServer) {
                backoff.failed(Backoff.PRIMARY, response.cause());
              } else if (response.succeeded() || !PostgresFailures.isTransient(response.cause())) {
                backoff.succeeded(Backoff.PRIMARY);
              }
            });
  }

  /** Returns whether the node has connected and found or created its tables. */
  boolean isReady() {
    return tables != null && tables.succeeded();
  }

  /** Completes when the tables exist. A failed check is repeated on the next call. */
  Future<Void> ready() {
    if (tables == null || tables.failed()) {
      tables = new Call<>(Backoff.TABLES, true, this::findTables).start();
    }
    return tables;
  }

  private Future<Void> findTables(SqlConnection connection) {
    Future<String> found =
        PostgresSchema.ensure((setup, sql) -> send(connection, setup, sql, Tuple.tuple()))
            .andThen(_ -> giveBack(connection));
    return observe(Backoff.TABLES, found)
        .map(
            schema -> {
              LOG.info("Shared data is in the PostgreSQL schema {}", schema);
              transactions.useOnly(schema);
              return null;
            });
  }

  /** Why calls with this statement wait; {@code null} if they need not. */
  @Nullable Throwable obstacle(String sql) {
    return backoff.cause(sql);
  }

  void giveBack(SqlConnection connection) {
    connections.giveBack(connection);
  }

  /** See {@link Connections#capacity}. */
  int capacity() {
    return connections.capacity();
  }

  /**
   * Refuses further reads and writes, and fails the calls that wait for the end of an outage.
   *
   * @return completes when the other calls have ended
   */
  Future<?> drain() {
    draining = true;
    for (Call<?> call : List.copyOf(calls)) {
      if (!call.sent && obstacle(call.step) != null) {
        call.abort();
      }
    }
    return Future.join(
        calls.stream()
            .filter(call -> !call.step.equals(Backoff.TABLES))
            .map(call -> call.result.future())
            .toList());
  }

  /** Fails all calls, and closes the backend's own connections. */
  Future<Void> close() {
    draining = true;
    closed = true;
    List.copyOf(calls).forEach(Call::abort);
    backoff.close();
    return connections.close();
  }

  private static IllegalStateException left(String outcome) {
    return new IllegalStateException("This node has left its cluster" + outcome);
  }

  private final class Call<T> {
    final String step;
    final boolean repeatable;
    final Function<SqlConnection, Future<T>> action;
    final Promise<T> result = Promise.promise();

    /** Whether the database may be executing the call. */
    boolean sent;

    Call(String step, boolean repeatable, Function<SqlConnection, Future<T>> action) {
      this.step = step;
      this.repeatable = repeatable;
      this.action = action;
    }

    Future<T> start() {
      if (closed) {
        return Future.failedFuture(left(NOT_APPLIED));
      }
      calls.add(this);
      PostgresThread.Timer deadline = thread.schedule(timeoutMillis, this::timeOut);
      result
          .future()
          .onComplete(
              _ -> {
                deadline.cancel();
                calls.remove(this);
              });
      attempt();
      return result.future();
    }

    void attempt() {
      if (result.future().isComplete()) {
        return;
      }
      if (!isReady() && !step.equals(Backoff.TABLES)) {
        // The check has its own deadline, which may be earlier than this one.
        ready()
            .onComplete(
                check -> {
                  if (check.succeeded() || check.cause() instanceof TimeoutException) {
                    attempt();
                  } else {
                    result.tryFail(check.cause());
                  }
                });
        return;
      }
      Future<T> call = result.future();
      backoff
          .admit(step, call)
          .compose(_ -> backoff.admit(Backoff.PRIMARY, call))
          .compose(_ -> backoff.admit(Backoff.LOGIN, call))
          .onComplete(_ -> connect(), result::tryFail);
    }

    void connect() {
      if (!result.future().isComplete()) {
        connections.borrow(result.future()).onComplete(this::run, this::notConnected);
      }
    }

    void notConnected(Throwable cause) {
      Throwable failure = PostgresFailures.ofLogin(cause);
      if (!(failure instanceof ConnectionPoolTooBusyException)) {
        backoff.failed(Backoff.LOGIN, failure);
      }
      if (failure instanceof Misconfigured || failure instanceof ConnectionPoolTooBusyException) {
        result.tryFail(PostgresFailures.forCaller(failure));
      } else {
        attempt();
      }
    }

    void run(SqlConnection connection) {
      if (result.future().isComplete()) {
        giveBack(connection);
      } else {
        sent = true;
        action.apply(connection).onComplete(result::tryComplete, this::failed);
      }
      backoff.succeeded(Backoff.LOGIN);
    }

    void failed(Throwable failure) {
      boolean interrupted =
          PostgresFailures.isTransient(failure) && PostgresFailures.endsConnection(failure);
      if (failure instanceof ReadOnlyServer || (repeatable && interrupted)) {
        sent = false;
        thread.schedule(RETRY_MILLIS, this::attempt);
      } else {
        result.tryFail(PostgresFailures.forCaller(failure));
      }
    }

    void timeOut() {
      String limit = " within timeoutMillis (" + timeoutMillis + " ms)";
      result.tryFail(
          sent
              ? PostgresFailures.timeout("PostgreSQL did not respond" + limit, null, UNKNOWN)
              : PostgresFailures.timeout(
                  "No PostgreSQL connection was ready" + limit, obstacle(step), NOT_APPLIED));
    }

    void abort() {
      result.tryFail(left(sent ? UNKNOWN : NOT_APPLIED));
    }
  }
}
