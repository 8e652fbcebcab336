package io.gossip.shareddata.postgres;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.sqlclient.DatabaseException;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.SqlConnection;
import io.vertx.sqlclient.Tuple;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs statements on the application's pool, each in its own transaction and with a deadline. All
 * methods except {@link #ask} must be called on the {@link PostgresThread}.
 */
public final class PostgresDatabase {
  private static final String DEADLOCK = "40P01";

  /**
   * SQLSTATE prefixes: connection failure, rollback, insufficient resources, shutdown or
   * cancellation, lock timeout, idle timeout, and a standby that has not been promoted yet.
   */
  private static final List<String> TRANSIENT =
      List.of("08", "40", "53", "57", "55P03", "25P03", "25006");

  private final Pool pool;
  private final Vertx vertx;
  private final PostgresThread thread;
  private final long timeoutMillis;
  private final String begin;
  private @Nullable Future<Void> tables;

  public PostgresDatabase(
      Pool pool, Vertx vertx, PostgresThread thread, long timeoutMillis, long leaseMillis) {
    this.pool = pool;
    this.vertx = vertx;
    this.thread = thread;
    this.timeoutMillis = timeoutMillis;
    // The idle timeout frees the row locks of a node that stalls in the middle of a transaction.
    this.begin =
        "BEGIN ISOLATION LEVEL READ COMMITTED; SET LOCAL statement_timeout = "
            + timeoutMillis
            + "; SET LOCAL idle_in_transaction_session_timeout = "
            + leaseMillis
            + ";";
  }

  /** Runs a statement from any thread and completes on the caller's context. */
  Future<RowSet<Row>> ask(String sql, Object... values) {
    return thread.call(vertx.getOrCreateContext(), () -> execute("", sql, Tuple.from(values)));
  }

  /** Runs a {@link #transaction} on a pooled connection. */
  Future<RowSet<Row>> execute(String setup, String sql, Tuple values) {
    return borrow(
        connection ->
            transaction(connection, setup, sql, values).andThen(done -> giveBack(connection)));
  }

  /**
   * Passes a connection to an action, which must give it back. The action is not started after the
   * deadline, so a call that timed out in the pool's queue has no effect.
   */
  <T> Future<T> borrow(Function<SqlConnection, Future<T>> action) {
    long start = PostgresThread.now();
    Future<SqlConnection> connected = ready().compose(done -> connect());
    Supplier<String> unsent =
        () ->
            "No PostgreSQL connection was ready within timeoutMillis ("
                + timeoutMillis
                + " ms); the operation was not applied";
    Supplier<String> unanswered =
        () ->
            "PostgreSQL did not respond within timeoutMillis ("
                + timeoutMillis
                + " ms); the outcome of the operation is unknown";
    return thread
        .within(timeoutMillis, connected, unsent)
        .onFailure(failure -> connected.onSuccess(this::giveBack))
        .compose(
            connection -> {
              long remaining = timeoutMillis - (PostgresThread.now() - start);
              return thread.within(remaining, action.apply(connection), unanswered);
            });
  }

  /**
   * Runs one statement in an explicit transaction. This overrides the default isolation level and
   * makes PgBouncer prepare and execute the statement on the same server connection. BEGIN and
   * COMMIT are pipelined, so they add no round trip; after an error, COMMIT rolls back.
   *
   * @param setup SQL without parameters that runs first, or an empty string
   */
  Future<RowSet<Row>> transaction(
      SqlConnection connection, String setup, String sql, Tuple values) {
    return thread
        .adopt(
            () -> {
              Future<?> begun = connection.query(begin + setup).execute();
              Future<RowSet<Row>> rows = connection.preparedQuery(sql).execute(values);
              Future<?> ended = connection.query("COMMIT").execute();
              return Future.join(begun, rows, ended).map(all -> rows.result());
            })
        .recover(
            failure ->
                sqlState(failure).equals(DEADLOCK)
                    ? transaction(connection, setup, sql, values)
                    : Future.failedFuture(failure));
  }

  /** Returns whether the node has connected and found or created its tables. */
  boolean isReady() {
    return tables != null && tables.succeeded();
  }

  /** Completes when the tables exist. A failed check is repeated on the next call. */
  private Future<Void> ready() {
    if (tables == null || tables.failed()) {
      Future<Void> checked =
          connect()
              .compose(
                  connection ->
                      PostgresSchema.ensure(this, connection)
                          .andThen(done -> giveBack(connection)));
      tables =
          thread.within(
              timeoutMillis,
              checked,
              () ->
                  "Cannot check the PostgreSQL tables within timeoutMillis ("
                      + timeoutMillis
                      + " ms); the operation was not applied");
    }
    return tables;
  }

  Future<SqlConnection> connect() {
    return thread.adopt(pool::getConnection);
  }

  void giveBack(SqlConnection connection) {
    thread.adopt(connection::close);
  }

  /** The number of connections that the pool has opened or is opening. */
  int poolSize() {
    return pool.size();
  }

  /** Returns whether a retry may succeed without an operator's intervention. */
  static boolean isTransient(Throwable failure) {
    String state = sqlState(failure);
    return state.isEmpty() || TRANSIENT.stream().anyMatch(state::startsWith);
  }

  /** Returns the SQLSTATE, or an empty string if the failure did not come from the server. */
  static String sqlState(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof DatabaseException reported) {
        return Objects.requireNonNullElse(reported.getSqlState(), "");
      }
    }
    return "";
  }
}
