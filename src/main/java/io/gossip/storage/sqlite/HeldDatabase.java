package io.gossip.storage.sqlite;

import io.gossip.storage.store.FileGuard;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * An idle connection that keeps the database and its logs readable after their deletion. The pool's
 * connection cannot do that, because it is closed after each failure.
 */
final class HeldDatabase implements FileGuard.Contents {
  private final SqliteFile file;
  private Connection connection;

  HeldDatabase(SqliteFile file) throws SQLException {
    this.file = file;
    this.connection = file.hold();
  }

  @Override
  public void copyTo(Path copy) throws IOException {
    try {
      SqliteCopy.write(connection, copy);
    } catch (SQLException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** SQLite leaves the logs at the path alone when it closes a database that is no longer there. */
  @Override
  public void reopen() throws IOException {
    try {
      Connection previous = connection;
      connection = file.hold();
      previous.close();
    } catch (SQLException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  @Override
  public void close() throws IOException {
    try {
      connection.close();
    } catch (SQLException e) {
      throw new IOException(e.getMessage(), e);
    }
  }
}
