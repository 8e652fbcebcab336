package io.gossip.shareddata.postgres;

import io.vertx.core.Future;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.SqlConnection;
import io.vertx.sqlclient.Tuple;

/**
 * Runs each statement in an explicit transaction. This overrides the default isolation level and
 * makes PgBouncer prepare and execute the statement on the same server connection. Thread-safe.
 */
final class Transactions {
  private static final String DEADLOCK = "40P01";
  private static final String READ_ONLY = "25006";

  /** Only the server can make a pool or PgBouncer replace a connection. */
  private static final String DISCONNECT =
      """
      SELECT pg_terminate_backend(pg_backend_pid())
      WHERE current_setting('transaction_read_only')::boolean""";

  /** The server is a standby, or was made read-only for a switchover. Its data may be stale. */
  static final class ReadOnlyServer extends Exception {
    private static final long serialVersionUID = 1;

    ReadOnlyServer() {
      super("the server is a standby or read-only", null, false, false);
    }
  }

  private final String begin;
  private volatile String searchPath = "";

  Transactions(long timeoutMillis, long leaseMillis) {
    // The idle timeout frees the row locks of a node that stalls in the middle of a transaction.
    this.begin =
        "BEGIN ISOLATION LEVEL READ COMMITTED; SHOW transaction_read_only;"
            + " SET LOCAL statement_timeout = "
            + timeoutMillis
            + "; SET LOCAL idle_in_transaction_session_timeout = "
            + leaseMillis
            + ";";
  }

  /** Hides all other schemas from later transactions. The name must be quoted for SQL. */
  void useOnly(String schema) {
    searchPath = "SET LOCAL search_path = " + schema + ";";
  }

  /**
   * Runs a statement. BEGIN and COMMIT are pipelined, so they add no round trip; after an error,
   * COMMIT rolls back.
   *
   * @param setup SQL without parameters that runs first, or an empty string
   * @return fails with {@link ReadOnlyServer} instead of giving the result of such a server
   */
  Future<RowSet<Row>> run(SqlConnection connection, String setup, String sql, Tuple values) {
    Future<RowSet<Row>> begun = connection.query(begin + searchPath + setup).execute();
    Future<RowSet<Row>> rows = connection.preparedQuery(sql).execute(values);
    Future<?> ended = connection.query("COMMIT").execute();
    return Future.join(begun, rows, ended)
        .transform(
            all -> {
              String state = all.failed() ? PostgresFailures.sqlState(all.cause()) : "";
              if (state.equals(READ_ONLY) || (begun.succeeded() && isReadOnly(begun.result()))) {
                return connection
                    .query(DISCONNECT)
                    .execute()
                    .transform(_ -> Future.failedFuture(new ReadOnlyServer()));
              }
              if (state.equals(DEADLOCK)) {
                return run(connection, setup, sql, values);
              }
              return all.failed() ? Future.failedFuture(all.cause()) : rows;
            });
  }

  /** Reads the second result, which is that of SHOW. */
  private static boolean isReadOnly(RowSet<Row> begun) {
    return "on".equals(begun.next().iterator().next().getString(0));
  }
}
