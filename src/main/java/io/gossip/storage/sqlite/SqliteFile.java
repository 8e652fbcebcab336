package io.gossip.storage.sqlite;

import io.gossip.config.input.SecretFile;
import io.gossip.storage.store.Aside;
import io.gossip.storage.store.FileGuard;
import io.gossip.storage.store.FileOwner;
import io.gossip.storage.store.HeldFile;
import io.gossip.storage.store.NotOurs;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteDataSource;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/**
 * Makes a file ready: looks whether it is ours, sets it aside if it is damaged, brings it up to
 * date. What is not ours is only read, without a lock and without a file beside it. Blocks.
 *
 * <p>The file is never opened but by SQLite: to close any other handle of it would drop the locks
 * that this process holds on it, those of the application around us too.
 */
public final class SqliteFile {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.storage.StorageVerticle");

  /** The newest one: where it was done there is nothing to migrate. */
  private static final String LAST_MIGRATION =
      Migrations.SCRIPTS.get(Migrations.SCRIPTS.size() - 1);

  /** In the header of the file, where {@code file} and we find it though the rest is damaged. */
  public static final int APPLICATION_ID = 0x676f7373; // "goss"

  private static final String HISTORY_TABLE = "flyway_schema_history";

  /** Databases of before there was an application id have all of these. */
  private static final Set<String> TABLES = Set.of("identity", "peers", "events", HISTORY_TABLE);

  /** {@code user_version} of a file in which {@link IntegrityCheck} has found damage. */
  public static final int DAMAGED = 1;

  /** A file that is larger than the default history is checked as a whole only after the start. */
  private static final long CHECKED_AT_ONCE = 150_000_000;

  /**
   * The size to which the write-ahead log returns after a long reader has made it grow. It is just
   * above the 1,000 pages of a checkpoint, so that ordinary writes keep reusing the file.
   */
  private static final int WAL_LIMIT_BYTES = 4 << 20;

  private static final int BUSY_MILLIS = 2000;
  private static final List<String> LOGS = List.of("-wal", "-shm");

  private final Path file;
  private final long checkedAtOnce;

  public SqliteFile(Path file) {
    this(file, CHECKED_AT_ONCE);
  }

  /**
   * A file.
   *
   * @param checkedAtOnce bytes up to which all of it is checked before it is used
   */
  public SqliteFile(Path file, long checkedAtOnce) {
    this.file = file;
    this.checkedAtOnce = checkedAtOnce;
  }

  /** The check that {@link #prepare()} has left for later, if it has. */
  public Optional<IntegrityCheck> laterCheck() throws IOException {
    return Files.size(file) > checkedAtOnce
        ? Optional.of(new IntegrityCheck(file, reader(), writer()))
        : Optional.empty();
  }

  /** What a look at the file tells without changing anything. */
  private record Look(List<String> tables, int applicationId, String damage) {
    boolean ours() {
      return applicationId == APPLICATION_ID || tables.containsAll(TABLES);
    }

    boolean unused() {
      return applicationId == 0 && tables.isEmpty() && damage.isEmpty();
    }
  }

  /**
   * Returns if the file is ours, empty or not there yet; an empty one is taken, as SQLite does.
   *
   * @throws NotOurs if it is anything else
   * @throws SQLException if it cannot be read
   */
  public void checkOurs() throws IOException, SQLException {
    if (!Files.exists(file)) {
      return;
    }
    if (!Files.isRegularFile(file)) {
      throw new NotOurs(file, Files.isDirectory(file) ? "a directory" : "not a regular file");
    }
    if (Files.size(file) == 0) {
      return;
    }
    Look look = look("?immutable=1");
    if (look.unused() && logged()) { // somebody's first tables may still be in the log alone
      look = look("?mode=ro&readonly_shm=1");
    }
    if (look.ours() || look.unused()) {
      return;
    }
    throw new NotOurs(
        file,
        look.damage().isEmpty()
            ? "the database of another application (with " + some(look.tables()) + ")"
            : "not a vertx-gossip database (" + look.damage() + ")");
  }

  /**
   * Ready to be written when it returns. Only for the owner, after {@link #checkOurs()}.
   *
   * @return what was wrong with the file that was there and is set aside now; empty if nothing was
   * @throws IOException if it is damaged and somebody else has it open
   */
  public String prepare() throws IOException, SQLException {
    String damage = Files.exists(file) && Files.size(file) > 0 ? damage() : "";
    String said = "";
    if (!damage.isEmpty()) {
      said =
          file
              + " is corrupt ("
              + damage
              + "); renamed it to "
              + setAside(damage).getFileName()
              + " and created an empty store";
      LOG.warn(said);
    }
    SecretFile.create(file); // SQLite gives its logs the mode of the database.
    if (!migrated()) {
      Migrations.apply(writer());
    }
    return said;
  }

  /** Keeps the prepared file at its path until the guard is closed. */
  public FileGuard guard(FileOwner owner) throws IOException, SQLException {
    return new FileGuard(file, LOGS, owner, new HeldDatabase(this));
  }

  /**
   * Makes the {@link #writer} or {@link #reader} refuse connections while the files are not in
   * place.
   */
  public DataSource guarded(SQLiteDataSource source, FileGuard guard) {
    return new GuardedSource(file, source.getConfig(), guard);
  }

  /** The length of the file at the path; 0 if there is none. */
  long length() {
    return file.toFile().length();
  }

  static boolean isDamaged(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return !damage(statement, "pragma quick_check(1)").isEmpty();
    }
  }

  /** Returns a connection that has the logs open, which takes a first read. */
  Connection hold() throws SQLException {
    Connection connection = GuardedSource.existing(file, writer().getConfig());
    try (Statement statement = connection.createStatement()) {
      text(statement, "pragma user_version");
      return connection;
    } catch (SQLException e) {
      connection.close();
      throw e;
    }
  }

  /** For one connection: every commit is on the disk when it returns. */
  public SQLiteDataSource writer() {
    SQLiteConfig config = new SQLiteConfig();
    config.setJournalMode(SQLiteConfig.JournalMode.WAL);
    config.setJournalSizeLimit(WAL_LIMIT_BYTES);
    config.setSynchronous(SQLiteConfig.SynchronousMode.FULL);
    // Never IMMEDIATE: after a commit the driver begins the next transaction at once, and would
    // hold the write lock for ever.
    config.setTransactionMode(SQLiteConfig.TransactionMode.DEFERRED);
    config.setBusyTimeout(BUSY_MILLIS);
    return source(config, "jdbc:sqlite:" + file);
  }

  public SQLiteDataSource reader() {
    SQLiteConfig config = new SQLiteConfig();
    config.setReadOnly(true);
    config.setBusyTimeout(BUSY_MILLIS);
    return source(config, "jdbc:sqlite:" + file);
  }

  /** Reads a file of which nothing may be changed, its folder included; the last log may lack. */
  public SQLiteDataSource frozen() {
    return readOnly("?immutable=1");
  }

  private SQLiteDataSource readOnly(String how) {
    SQLiteConfig config = new SQLiteConfig();
    config.setReadOnly(true);
    return source(config, "jdbc:sqlite:" + file.toUri() + how);
  }

  private static SQLiteDataSource source(SQLiteConfig config, String url) {
    SQLiteDataSource source = new SQLiteDataSource(config);
    source.setUrl(url);
    return source;
  }

  private boolean logged() throws IOException {
    Path log = file.resolveSibling(file.getFileName() + "-wal");
    return Files.exists(log) && Files.size(log) > 0;
  }

  private Look look(String how) throws SQLException {
    int applicationId = 0;
    try (Connection connection = readOnly(how).getConnection();
        Statement statement = connection.createStatement()) {
      // Reads the header of a file that is cut off, too; nothing can be written here.
      statement.execute("pragma writable_schema = on");
      applicationId = Integer.parseInt(text(statement, "pragma application_id"));
      statement.execute("pragma writable_schema = off");
      List<String> tables = new ArrayList<>();
      try (ResultSet names =
          statement.executeQuery("select name from sqlite_master where type = 'table'")) {
        while (names.next()) {
          tables.add(names.getString(1));
        }
      }
      return new Look(tables, applicationId, "");
    } catch (SQLiteException e) {
      if (isDamage(e)) {
        return new Look(List.of(), applicationId, e.getResultCode().message);
      }
      throw e;
    }
  }

  /** Why it cannot be used, or nothing. */
  private String damage() throws IOException, SQLException {
    try (Connection connection = writer().getConnection();
        Statement statement = connection.createStatement()) {
      String damage = "";
      for (String check : checks(statement)) {
        damage = damage.isEmpty() ? damage(statement, check) : damage;
      }
      if (damage.isEmpty()) {
        mark(statement);
        if (saidDamaged(statement)) { // all of it was looked through, and the disk reads it again
          statement.execute("pragma user_version = 0");
        }
      }
      return damage;
    } catch (SQLiteException e) {
      if (isDamage(e)) {
        return e.getResultCode().message;
      }
      throw e;
    }
  }

  /** Of a large file only what a start reads: the history is all that makes it large. */
  private List<String> checks(Statement statement) throws IOException, SQLException {
    if (Files.size(file) <= checkedAtOnce || saidDamaged(statement)) {
      return List.of("pragma quick_check(1)");
    }
    List<String> checks = new ArrayList<>();
    String small = "select name from sqlite_master where type = 'table' and name <> 'events'";
    try (ResultSet tables = statement.executeQuery(small)) {
      while (tables.next()) {
        checks.add("pragma quick_check('" + tables.getString(1) + "')");
      }
    }
    return checks;
  }

  private static boolean saidDamaged(Statement statement) throws SQLException {
    return text(statement, "pragma user_version").equals(String.valueOf(DAMAGED));
  }

  /** What a check finds, or nothing. */
  static String damage(Statement statement, String check) throws SQLException {
    try {
      String found = text(statement, check);
      return found.equals("ok") ? "" : found.replace('\n', ' ');
    } catch (SQLiteException e) {
      if (isDamage(e)) {
        return e.getResultCode().message;
      }
      throw e;
    }
  }

  /** Whether all migrations were done; a new file is marked as ours. */
  private boolean migrated() throws SQLException {
    try (Connection connection = writer().getConnection();
        Statement statement = connection.createStatement()) {
      String known = "select count(*) from sqlite_master where name = '" + HISTORY_TABLE + "'";
      if (text(statement, known).equals("0")) {
        mark(statement);
        return false;
      }
      String newest =
          "select count(*) from "
              + HISTORY_TABLE
              + " where success and script = '"
              + LAST_MIGRATION;
      return !text(statement, newest + "'").equals("0");
    }
  }

  private static void mark(Statement statement) throws SQLException {
    if (!text(statement, "pragma application_id").equals(String.valueOf(APPLICATION_ID))) {
      statement.execute("pragma application_id = " + APPLICATION_ID);
    }
  }

  /** Renames the file and its log while nobody else can have it open. */
  private Path setAside(String damage) throws IOException {
    if (HeldFile.PINNED) {
      // Windows itself refuses to rename an open database, even for the holder of its lock.
      try {
        return Aside.set(file, LOGS);
      } catch (FileSystemException e) {
        throw e instanceof AccessDeniedException ? e : inUse(damage, e);
      }
    }
    SQLiteConfig config = new SQLiteConfig();
    config.setLockingMode(SQLiteConfig.LockingMode.EXCLUSIVE);
    config.setBusyTimeout(BUSY_MILLIS);
    Path aside;
    try (Connection connection = source(config, "jdbc:sqlite:" + file).getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("pragma writable_schema = on"); // else none that is cut off can be locked
      statement.execute("begin exclusive");
      aside = Aside.set(file, LOGS);
    } catch (SQLException e) {
      throw inUse(damage, e);
    }
    for (String log : LOGS) { // what the lock itself has left behind
      Files.deleteIfExists(file.resolveSibling(file.getFileName() + log));
    }
    return aside;
  }

  private IOException inUse(String damage, Exception cause) {
    return new IOException(
        file
            + " is corrupt ("
            + damage
            + ") and cannot be renamed while another program has it open ("
            + cause.getMessage()
            + ")",
        cause);
  }

  private static boolean isDamage(SQLiteException e) {
    int primary = e.getResultCode().code & 0xff; // the rest says more exactly what
    return primary == SQLiteErrorCode.SQLITE_CORRUPT.code
        || primary == SQLiteErrorCode.SQLITE_NOTADB.code;
  }

  private static String some(List<String> tables) {
    return tables.isEmpty()
        ? "no tables"
        : (tables.size() == 1 ? "the table " : "the tables ")
            + String.join(", ", tables.subList(0, Math.min(3, tables.size())))
            + (tables.size() > 3 ? " …" : "");
  }

  private static String text(Statement statement, String sql) throws SQLException {
    try (ResultSet result = statement.executeQuery(sql)) {
      return result.next() ? result.getString(1) : "";
    }
  }
}
