package io.gossip.integration.cluster.replicated;

import io.gossip.bus.SecretFile;
import io.gossip.integration.cluster.raft.store.Disk;
import io.gossip.member.Bytes;
import io.gossip.storage.SqliteLibrary;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteErrorCode;

/**
 * The file {@code raft.db} in a data directory. One process locks it, and one thread writes it.
 * SQLite does not detect damaged values, so each row has a checksum.
 */
public final class SqliteDisk implements Disk {
  public static final String FILE = "raft.db";

  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");
  private static final int APPLICATION_ID = 0x72616674; // "raft"
  private static final int FORMAT = 1;
  private static final int WAL_LIMIT_BYTES = 16 << 20;

  private final Path file;
  private final Connection connection;
  private final Executor completions;
  private final Map<String, PreparedStatement> statements = new HashMap<>();
  private final ExecutorService writer =
      Executors.newSingleThreadExecutor(
          task -> {
            Thread thread = new Thread(task, "gossip-raft-store");
            thread.setDaemon(true);
            return thread;
          });

  private SqliteDisk(Path file, Connection connection, Executor completions) {
    this.file = file;
    this.connection = connection;
    this.completions = completions;
  }

  /**
   * Opens or creates the file. Blocks.
   *
   * @param completions runs the callbacks of {@link #write}
   * @throws IOException with a message for the operator
   */
  public static SqliteDisk open(Path directory, Executor completions) throws IOException {
    Path file = directory.toAbsolutePath().resolve(FILE);
    Path log = file.resolveSibling(FILE + "-wal");
    createDirectory(directory.toAbsolutePath());
    SqliteLibrary.load(directory.toAbsolutePath());
    try {
      // SQLite would treat both cases as a new database, and delete the write-ahead log.
      if (Files.exists(file) ? Files.size(file) == 0 : Files.exists(log)) {
        throw damaged(file, "it is empty or missing");
      }
      if (!Files.exists(file)) {
        create(file);
      }
      SecretFile.restrict(file, LOG::warn);
      SecretFile.restrict(log, LOG::warn);
      Connection connection = connect(file);
      try {
        verify(file, connection);
      } catch (IOException | SQLException e) {
        connection.close();
        throw e;
      }
      return new SqliteDisk(file, connection, completions);
    } catch (SQLException e) {
      throw explain(file, e);
    }
  }

  public static void createDirectory(Path directory) throws IOException {
    if (Files.isDirectory(directory)) {
      return;
    }
    Files.createDirectories(directory);
    if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
    }
    flushEntry(directory);
  }

  /** The file appears complete or not at all, so that an incomplete one is always damaged. */
  private static void create(Path file) throws IOException, SQLException {
    Path draft = Files.createTempFile(file.getParent(), FILE + ".", ".new");
    try {
      try (Connection connection = connect(draft);
          Statement sql = connection.createStatement()) {
        sql.execute("PRAGMA application_id = " + APPLICATION_ID);
        sql.execute("PRAGMA user_version = " + FORMAT);
        for (Table table : Table.values()) {
          sql.execute(
              "CREATE TABLE "
                  + name(table)
                  + " (key INTEGER PRIMARY KEY, checksum INTEGER NOT NULL, value BLOB NOT NULL)");
        }
        sql.execute("PRAGMA journal_mode = WAL");
      }
      Files.move(draft, file);
      flushEntry(file);
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  public static void flushEntry(Path entry) {
    try (FileChannel directory = FileChannel.open(entry.getParent())) {
      directory.force(true);
    } catch (IOException e) {
      // Windows cannot open directories, and does not need this.
      LOG.debug("Cannot flush the directory of {}: {}", entry, e.toString());
    }
  }

  private static Connection connect(Path file) throws SQLException {
    SQLiteConfig config = new SQLiteConfig();
    config.setBusyTimeout(0);
    config.setGetGeneratedKeys(false);
    Connection connection = config.createConnection("jdbc:sqlite:" + file.toUri());
    try (Statement sql = connection.createStatement()) {
      // The locking mode must precede any access, and the driver applies its settings in any order.
      sql.execute("PRAGMA locking_mode = EXCLUSIVE");
      sql.execute("PRAGMA synchronous = FULL");
      sql.execute("PRAGMA fullfsync = ON");
      sql.execute("PRAGMA journal_size_limit = " + WAL_LIMIT_BYTES);
      return connection;
    } catch (SQLException e) {
      connection.close();
      throw e;
    }
  }

  private static void verify(Path file, Connection connection) throws IOException, SQLException {
    if (!pragma(connection, "application_id").equals(Integer.toString(APPLICATION_ID))) {
      throw new IOException(file + " was not created by the cluster manager");
    }
    String format = pragma(connection, "user_version");
    if (!format.equals(Integer.toString(FORMAT))) {
      throw new IOException(
          file
              + " has format "
              + format
              + ", but this version reads format "
              + FORMAT
              + ". Run the version that wrote it");
    }
    String integrity = pragma(connection, "quick_check(1)");
    if (!integrity.equals("ok")) {
      throw damaged(file, integrity.replace('\n', ' '));
    }
    try (Statement sql = connection.createStatement()) {
      // The exclusive locking mode keeps this lock until the connection closes.
      sql.execute("BEGIN EXCLUSIVE");
      sql.execute("COMMIT");
    }
  }

  private static String pragma(Connection connection, String name) throws SQLException {
    try (Statement sql = connection.createStatement();
        ResultSet result = sql.executeQuery("PRAGMA " + name)) {
      return result.next() ? result.getString(1) : "";
    }
  }

  private static IOException explain(Path file, SQLException cause) {
    return switch (SQLiteErrorCode.getErrorCode(cause.getErrorCode() & 0xff)) {
      case SQLITE_BUSY, SQLITE_LOCKED ->
          new IOException(
              file + " is in use by another node. Give each node its own directory", cause);
      case SQLITE_CORRUPT, SQLITE_NOTADB -> damaged(file, String.valueOf(cause.getMessage()));
      case SQLITE_FULL -> new IOException("the disk of " + file + " is full", cause);
      default -> new IOException("cannot use " + file + ": " + cause.getMessage(), cause);
    };
  }

  static IOException damaged(Path file, String detail) {
    return new IOException(
        file
            + " is damaged ("
            + detail
            + "). If the other voters have a quorum, move the directory away and restart this node."
            + " Otherwise restore a snapshot");
  }

  Path file() {
    return file;
  }

  private static String name(Table table) {
    return table.name().toLowerCase(Locale.ROOT);
  }

  private static long checksum(long key, byte[] value) {
    CRC32C checksum = new CRC32C();
    checksum.update(ByteBuffer.allocate(Long.BYTES).putLong(0, key));
    checksum.update(value);
    return checksum.getValue();
  }

  @Override
  public void read(Table table, long first, long last, BiConsumer<Long, Bytes> rows) {
    String query =
        "SELECT key, checksum, value FROM "
            + name(table)
            + " WHERE key BETWEEN ? AND ? ORDER BY key";
    try (PreparedStatement select = connection.prepareStatement(query)) {
      select.setLong(1, first);
      select.setLong(2, last);
      try (ResultSet row = select.executeQuery()) {
        while (row.next()) {
          long key = row.getLong(1);
          byte[] value = row.getBytes(3);
          if (value == null || checksum(key, value) != row.getLong(2)) {
            throw new IllegalArgumentException(
                "wrong checksum in row " + key + " of table " + name(table));
          }
          rows.accept(key, Bytes.wrap(value));
        }
      }
    } catch (SQLException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  @Override
  public void write(List<Change> changes, Consumer<@Nullable String> done) {
    writer.execute(
        () -> {
          String error = commit(changes);
          completions.execute(() -> done.accept(error));
        });
  }

  /** After an error nothing more is written, and closing rolls the transaction back. */
  private @Nullable String commit(List<Change> changes) {
    try {
      statement("BEGIN").execute();
      for (Change change : changes) {
        apply(change);
      }
      statement("COMMIT").execute();
      return null;
    } catch (SQLException e) {
      return explain(file, e).getMessage();
    } catch (RuntimeException | OutOfMemoryError e) {
      return "cannot write " + file + ": " + e;
    }
  }

  private void apply(Change change) throws SQLException {
    if (change instanceof Put put) {
      byte[] value = put.value().toArray();
      PreparedStatement sql = statement("REPLACE INTO " + name(put.table()) + " VALUES (?, ?, ?)");
      sql.setLong(1, put.key());
      sql.setLong(2, checksum(put.key(), value));
      sql.setBytes(3, value);
      sql.executeUpdate();
    } else if (change instanceof Delete delete) {
      PreparedStatement sql =
          statement("DELETE FROM " + name(delete.table()) + " WHERE key BETWEEN ? AND ?");
      sql.setLong(1, delete.first());
      sql.setLong(2, delete.last());
      sql.executeUpdate();
    }
  }

  private PreparedStatement statement(String text) throws SQLException {
    PreparedStatement prepared = statements.get(text);
    if (prepared == null) {
      prepared = connection.prepareStatement(text);
      statements.put(text, prepared);
    }
    return prepared;
  }

  /** Releases the file after the write in progress. Call it once. */
  public CompletableFuture<Void> close() {
    CompletableFuture<Void> closed =
        CompletableFuture.runAsync(
            () -> {
              try {
                connection.close();
              } catch (SQLException e) {
                LOG.warn("Cannot close {}: {}", file, e.getMessage());
              }
            },
            writer);
    writer.shutdown();
    return closed;
  }
}
