package io.gossip.shareddata.postgres;

import io.vertx.core.Future;
import io.vertx.sqlclient.SqlConnection;
import java.util.function.Supplier;

/** Lends connections. Confined to the {@link PostgresThread}, on which its futures complete. */
interface Connections {
  /**
   * Lends a connection, which must be given back.
   *
   * @param call no longer needs the connection once it has completed
   */
  Future<SqlConnection> borrow(Future<?> call);

  /** Sends statements on a borrowed connection, and waits for their response. */
  <T> Future<T> send(SqlConnection connection, Supplier<Future<T>> statements);

  void giveBack(SqlConnection connection);

  /** How many connections can be borrowed at once, as far as is known. */
  int capacity();

  /** Closes what the backend has opened itself. */
  Future<Void> close();
}
