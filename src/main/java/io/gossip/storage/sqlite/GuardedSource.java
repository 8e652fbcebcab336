package io.gossip.storage.sqlite;

import io.gossip.storage.store.FileGuard;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteDataSource;
import org.sqlite.SQLiteOpenMode;

/**
 * Connects only to the files that the guard holds. SQLite opens the database, its log and the log's
 * index separately by name, and a connection that mixes old and new files corrupts the index for
 * all others.
 */
final class GuardedSource extends SQLiteDataSource {
  /** The path does not lead to the store. Nothing was read or written. */
  static final class Displaced extends SQLException {
    Displaced(String change) {
      super(change);
    }
  }

  private final Path file;
  private final FileGuard guard;

  GuardedSource(Path file, SQLiteConfig config, FileGuard guard) {
    super(config);
    this.file = file;
    this.guard = guard;
  }

  @Override
  public SQLiteConnection getConnection(String user, String password) throws SQLException {
    check();
    try {
      return connect();
    } catch (SQLException e) {
      check();
      throw e;
    }
  }

  private SQLiteConnection connect() throws SQLException {
    SQLiteConfig bare = new SQLiteConfig();
    bare.setReadOnly((getConfig().getOpenModeFlags() & SQLiteOpenMode.READONLY.flag) != 0);
    Connection connection = existing(file, bare);
    try {
      check(); // Only the database is open so far.
      getConfig().apply(connection);
      check(); // A writer's settings have opened the logs.
      return connection.unwrap(SQLiteConnection.class);
    } catch (SQLException e) {
      connection.close();
      throw e;
    }
  }

  /** Fails if the file is missing, instead of creating an empty database. */
  static Connection existing(Path file, SQLiteConfig config) throws SQLException {
    config.resetOpenMode(SQLiteOpenMode.CREATE);
    return config.createConnection("jdbc:sqlite:" + file.toUri());
  }

  private void check() throws Displaced {
    Optional<String> change = guard.change();
    if (change.isPresent()) {
      throw new Displaced(change.get());
    }
  }
}
