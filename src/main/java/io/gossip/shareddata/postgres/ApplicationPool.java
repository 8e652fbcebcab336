package io.gossip.shareddata.postgres;

import io.vertx.core.Future;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.SqlConnection;
import java.util.function.Supplier;

/** The connections of a pool, which has no way to close one that is silent. */
record ApplicationPool(Pool pool, PostgresThread thread) implements Connections {
  @Override
  public Future<SqlConnection> borrow(Future<?> call) {
    // A failure also reaches the statements. Without a handler, the client prints it.
    return thread.adopt(() -> pool.getConnection().map(lent -> lent.exceptionHandler(_ -> {})));
  }

  @Override
  public <T> Future<T> send(SqlConnection connection, Supplier<Future<T>> statements) {
    return thread.adopt(statements);
  }

  @Override
  public void giveBack(SqlConnection connection) {
    thread.adopt(connection::close);
  }

  /** The Pool API does not expose the maximum size, only the connections that it has opened. */
  @Override
  public int capacity() {
    return pool.size();
  }

  @Override
  public Future<Void> close() {
    return Future.succeededFuture();
  }
}
