package io.gossip.storage.sqlite;

import io.gossip.isolation.Workers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads rows on a worker with plain JDBC. Vert.x's client asks the driver for the type of every
 * column in every row, which takes ten times as long as reading the value.
 */
final class SqliteReader {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.storage.StorageVerticle");

  private final Vertx vertx;
  private final DataSource source;
  private final Supplier<Future<Void>> restore;
  private final Set<Future<?>> reading = new HashSet<>();

  /**
   * Creates a reader.
   *
   * @param restore puts the store back in place when the guard has noticed a change
   */
  SqliteReader(Vertx vertx, DataSource source, Supplier<Future<Void>> restore) {
    this.vertx = vertx;
    this.source = source;
    this.restore = restore;
  }

  /**
   * Returns all rows of a query.
   *
   * @param values the values of its parameters, in order
   */
  <T> Future<List<T>> read(String sql, Function<StoredRow, T> row, Object... values) {
    return attempt(sql, row, values)
        .recover(
            failure ->
                failure instanceof GuardedSource.Displaced
                    ? restore.get().compose(restored -> attempt(sql, row, values))
                    : Future.failedFuture(failure));
  }

  private <T> Future<List<T>> attempt(String sql, Function<StoredRow, T> row, Object... values) {
    Future<List<T>> read = Workers.STORE.run(vertx, () -> rows(sql, row, values));
    synchronized (reading) {
      reading.add(read);
    }
    return read.onComplete(
        ended -> {
          synchronized (reading) {
            reading.remove(read);
          }
        });
  }

  /** Completes after the last read. SQLite keeps its write-ahead log while a read is open. */
  Future<Void> ended() {
    synchronized (reading) {
      return Future.join(List.copyOf(reading)).mapEmpty();
    }
  }

  private <T> List<T> rows(String sql, Function<StoredRow, T> row, Object... values)
      throws SQLException {
    try (Connection connection = source.getConnection();
        PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      try (ResultSet result = statement.executeQuery()) {
        return readable(result, row);
      }
    }
  }

  /** Skips unreadable rows, so that one manual edit does not make the whole history unreadable. */
  private static <T> List<T> readable(ResultSet result, Function<StoredRow, T> row)
      throws SQLException {
    List<T> read = new ArrayList<>();
    StoredRow next = new StoredRow(result);
    while (result.next()) {
      try {
        read.add(row.apply(next));
      } catch (RuntimeException e) {
        LOG.warn("Skipping an unreadable row of the store: {}", e.getMessage());
      }
    }
    return read;
  }
}
