package io.gossip.shareddata.replicated;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.store.Disk.Change;
import io.gossip.shareddata.raft.store.Disk.Delete;
import io.gossip.shareddata.raft.store.Disk.Put;
import io.gossip.shareddata.raft.store.Disk.Table;
import io.gossip.shareddata.replicated.StorageErrors.Damage;
import io.gossip.storage.sqlite.SqliteCopy;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteOpenMode;

/**
 * A connection to {@code raft.db}, and the SQL of its format. SQLite does not detect damaged
 * values, so each row has a checksum. The table {@code position} has the {@link Position} as its
 * only row, which is therefore at the end of the table's only page. The first transaction of this
 * class adds that table.
 */
final class RaftDatabase implements AutoCloseable {
  private static final int APPLICATION_ID = 0x72616674; // "raft"
  private static final int FORMAT = 1;
  private static final int WAL_LIMIT_BYTES = 16 << 20;

  private final Path file;
  private final Connection connection;
  private final Map<String, PreparedStatement> statements = new HashMap<>();
  private @Nullable Position written;
  private boolean checkpointed;

  private RaftDatabase(Path file, Connection connection) {
    this.file = file;
    this.connection = connection;
  }

  static Path logOf(Path file) {
    return file.resolveSibling(file.getFileName() + "-wal");
  }

  /** The file appears complete or not at all, so that an incomplete one is always damaged. */
  static void create(Path file, List<Change> contents) throws IOException, SQLException {
    Path draft = draftOf(file);
    try {
      try (RaftDatabase database = open(draft)) {
        database.execute("PRAGMA application_id = " + APPLICATION_ID);
        database.execute("PRAGMA user_version = " + FORMAT);
        for (Table table : Table.values()) {
          database.execute(definition(table));
        }
        database.transact(contents, false);
        database.execute("PRAGMA journal_mode = WAL");
      }
      Files.move(draft, file);
      SqliteDisk.flushEntry(file);
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  private static Path draftOf(Path file) throws IOException {
    return Files.createTempFile(file.getParent(), file.getFileName() + ".", ".new");
  }

  /** Writes a complete copy beside the file, even if the file itself was deleted. */
  Path draftCopy() throws IOException, SQLException {
    rollBack();
    Path draft = draftOf(file);
    try {
      SqliteCopy.write(connection, draft);
      return draft;
    } catch (IOException | SQLException e) {
      Files.deleteIfExists(draft);
      throw e;
    }
  }

  /** Deletes what a crash during {@link #create} has left beside the file. */
  static void deleteDrafts(Path file) throws IOException {
    String drafts = file.getFileName() + ".*.new{,-journal,-wal}";
    try (DirectoryStream<Path> found = Files.newDirectoryStream(file.getParent(), drafts)) {
      for (Path draft : found) {
        Files.delete(draft);
      }
    }
  }

  private static String definition(Table table) {
    return "CREATE TABLE "
        + name(table)
        + " (key INTEGER PRIMARY KEY, checksum INTEGER NOT NULL, value BLOB NOT NULL)";
  }

  /** Opens the file for writing, and locks it until {@link #close}. */
  static RaftDatabase open(Path file) throws SQLException {
    SQLiteConfig config = new SQLiteConfig();
    config.resetOpenMode(
        SQLiteOpenMode.CREATE); // An empty database must not replace a deleted one.
    return connect(
        file,
        "",
        config,
        "PRAGMA synchronous = FULL",
        "PRAGMA fullfsync = ON",
        "PRAGMA journal_size_limit = " + WAL_LIMIT_BYTES,
        "BEGIN EXCLUSIVE",
        "COMMIT");
  }

  /**
   * Opens the file without locking it, and without changing or creating any file.
   *
   * @param withLog must be false if the log has no transaction, because SQLite would delete it
   */
  static RaftDatabase openReadOnly(Path file, boolean withLog) throws SQLException {
    SQLiteConfig config = new SQLiteConfig();
    config.setReadOnly(true);
    // A log needs either a shared memory file or an exclusive lock, which a reader cannot take.
    String withoutLocks = File.separatorChar == '/' ? "?vfs=unix-none" : "?vfs=win32-none";
    return connect(file, withLog ? withoutLocks : "?immutable=1", config);
  }

  private static RaftDatabase connect(
      Path file, String parameters, SQLiteConfig config, String... setup) throws SQLException {
    config.setBusyTimeout(0);
    config.setGetGeneratedKeys(false);
    RaftDatabase database =
        new RaftDatabase(file, config.createConnection("jdbc:sqlite:" + file.toUri() + parameters));
    try {
      // The locking mode must precede any access, and the driver applies its settings in any order.
      database.execute("PRAGMA locking_mode = EXCLUSIVE");
      for (String sql : setup) {
        database.execute(sql);
      }
      return database;
    } catch (SQLException e) {
      database.connection.close();
      throw e;
    }
  }

  void verifyFormat() throws IOException, SQLException {
    if (!query("PRAGMA application_id").equals(Integer.toString(APPLICATION_ID))) {
      throw new IOException(file + " was not created by vertx-gossip");
    }
    String format = query("PRAGMA user_version");
    if (!format.equals(Integer.toString(FORMAT))) {
      throw new IOException(
          file
              + " has format "
              + format
              + ", but this version reads format "
              + FORMAT
              + ". Run the version that wrote it");
    }
  }

  void verifyStructure() throws Damage, SQLException {
    for (Table table : Table.values()) {
      // A damaged definition can still be valid SQL, and hide all rows.
      String stored = query("SELECT sql FROM sqlite_master WHERE name = '" + name(table) + "'");
      if (!definition(table).equals(stored)) {
        throw new Damage(file, "wrong definition of table " + name(table));
      }
    }
    String integrity = query("PRAGMA quick_check(1)");
    if (!integrity.equals("ok")) {
      throw new Damage(file, integrity.replace('\n', ' '));
    }
  }

  /** Lets queries read the remaining pages of a truncated file. */
  void tolerateTruncation() throws SQLException {
    execute("PRAGMA writable_schema = ON");
  }

  long pageBytes() throws SQLException {
    return Long.parseLong(query("PRAGMA page_size"));
  }

  /** The number of the page that holds the position, counted from 1; 0 if there is none. */
  long positionPage() throws SQLException {
    return Long.parseLong(
        query("SELECT ifnull(max(rootpage), 0) FROM sqlite_master WHERE name = 'position'"));
  }

  /** Returns {@code null} if the database does not count its transactions yet. */
  @Nullable Position position() throws Damage, SQLException {
    if (positionPage() == 0) {
      return null;
    }
    Position stored =
        Position.decode(HexFormat.of().parseHex(query("SELECT hex(value) FROM position")));
    if (stored == null) {
      throw new Damage(file, "wrong checksum in table position");
    }
    return stored;
  }

  private void execute(String text) throws SQLException {
    try (Statement sql = connection.createStatement()) {
      sql.execute(text);
    }
  }

  private String query(String text) throws SQLException {
    try (Statement sql = connection.createStatement();
        ResultSet result = sql.executeQuery(text)) {
      return result.next() ? result.getString(1) : "";
    }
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

  /** Throws an {@link IllegalArgumentException} at the first row that cannot be read. */
  void read(Table table, long first, long last, BiConsumer<Long, Bytes> rows) {
    select(
        table,
        first,
        last,
        rows,
        damage -> {
          throw new IllegalArgumentException(damage);
        });
  }

  /** Skips rows with a wrong checksum, and stops at a page that cannot be read. */
  void readIntact(Table table, long first, long last, BiConsumer<Long, Bytes> rows) {
    select(table, first, last, rows, damage -> {});
  }

  private void select(
      Table table, long first, long last, BiConsumer<Long, Bytes> rows, Consumer<String> damaged) {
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
            damaged.accept("wrong checksum in row " + key + " of table " + name(table));
          } else {
            rows.accept(key, Bytes.wrap(value));
          }
        }
      }
    } catch (SQLException e) {
      damaged.accept(String.valueOf(e.getMessage()));
    }
  }

  /** Flushes the changes as one transaction. After an error, only closing is allowed. */
  Position commit(List<Change> changes) throws Damage, SQLException {
    Position position = transact(changes, true);
    if (!checkpointed) {
      // From now on, the file itself shows that it is incomplete without its log.
      execute("PRAGMA wal_checkpoint(FULL)");
      checkpointed = true;
    }
    return position;
  }

  /** A failed write can leave unusable statements, and its transaction open. */
  void rollBack() throws SQLException {
    List<PreparedStatement> used = List.copyOf(statements.values());
    statements.clear();
    for (PreparedStatement each : used) {
      each.close();
    }
    execute("SAVEPOINT pending");
    execute("ROLLBACK");
  }

  boolean closed() throws SQLException {
    return connection.isClosed();
  }

  /** Records that the file needs no log. Only closing may follow. */
  void seal() throws Damage, SQLException {
    rollBack();
    Position last = position();
    if (last != null && last.open()) {
      transact(List.of(), false);
    }
  }

  private Position transact(List<Change> changes, boolean open) throws Damage, SQLException {
    Position last = written == null ? position() : written;
    Position next = Position.after(last, open);
    statement("BEGIN").execute();
    if (last == null) {
      execute("CREATE TABLE position (value BLOB NOT NULL)");
      execute("INSERT INTO position VALUES (zeroblob(" + Position.BYTES + "))");
    }
    for (Change change : changes) {
      apply(change);
    }
    PreparedStatement update = statement("UPDATE position SET value = ?");
    update.setBytes(1, next.encode());
    update.executeUpdate();
    statement("COMMIT").execute();
    written = next;
    return next;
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

  /** Moves the write-ahead log into the file and deletes it, unless that fails. */
  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
