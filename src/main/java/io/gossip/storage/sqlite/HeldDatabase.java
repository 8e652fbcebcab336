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
  private long length;
  private boolean overwritten;

  HeldDatabase(SqliteFile file) throws SQLException {
    this.file = file;
    this.connection = file.hold();
    this.length = file.length();
  }

  /** The store never shrinks its file. An operator's VACUUM does, but leaves it intact. */
  @Override
  public synchronized boolean overwritten() {
    long found = file.length();
    try {
      overwritten = overwritten || (found < length && SqliteFile.isDamaged(connection));
      length = found;
    } catch (SQLException e) {
      // Undecided, so the next call checks again.
    }
    return overwritten;
  }

  @Override
  public synchronized void copyTo(Path copy) throws IOException {
    if (overwritten) {
      throw new IOException("its data is destroyed; stop the peer and move the file away");
    }
    try {
      SqliteCopy.write(connection, copy);
    } catch (SQLException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** SQLite leaves the logs at the path alone when it closes a database that is no longer there. */
  @Override
  public synchronized void reopen() throws IOException {
    try {
      Connection previous = connection;
      connection = file.hold();
      overwritten = false;
      previous.close();
    } catch (SQLException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  @Override
  public synchronized void close() throws IOException {
    try {
      connection.close();
    } catch (SQLException e) {
      throw new IOException(e.getMessage(), e);
    }
  }
}
