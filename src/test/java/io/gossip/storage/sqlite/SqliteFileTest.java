package io.gossip.storage.sqlite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.storage.store.FileGuard;
import io.gossip.storage.store.FileOwner;
import io.gossip.storage.store.NotOurs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SqliteFileTest {
  @TempDir Path folder;
  private Path path;
  private SqliteFile file;

  @BeforeEach
  void create() throws Exception {
    SqliteLibrary.load(folder);
    path = folder.resolve("store.db");
    file = new SqliteFile(path);
    execute(file.writer(), "create table a (x)");
  }

  private static void execute(DataSource source, String sql) throws SQLException {
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static String pragma(DataSource source, String name) throws SQLException {
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement();
        var result = statement.executeQuery("pragma " + name)) {
      assertTrue(result.next());
      return result.getString(1);
    }
  }

  @Test
  void aForeignDatabaseIsDescribedByAtMostThreeTables() throws Exception {
    assertRefused("(with the table a)");
    execute(file.writer(), "create table b (x)");
    execute(file.writer(), "create table c (x)");
    assertRefused("(with the tables a, b, c)");
    execute(file.writer(), "create table d (x)");
    assertRefused("(with the tables a, b, c …)");
  }

  private void assertRefused(String description) {
    String message = assertThrows(NotOurs.class, file::checkOurs).getMessage();
    assertTrue(message.contains(description), message);
  }

  @Test
  void onlyAFileAboveTheLimitIsCheckedInTheBackground() throws Exception {
    assertFalse(new SqliteFile(path, Files.size(path)).laterCheck().isPresent());
    assertTrue(new SqliteFile(path, Files.size(path) - 1).laterCheck().isPresent());
  }

  @Test
  void guardedConnectionsKeepTheirSettings() throws Exception {
    FileGuard guard = file.guard(FileOwner.of(path));
    try {
      DataSource writer = file.guarded(file.writer(), guard);
      DataSource reader = file.guarded(file.reader(), guard);
      assertEquals("wal", pragma(writer, "journal_mode"));
      assertEquals("2000", pragma(writer, "busy_timeout"));
      assertEquals("2000", pragma(reader, "busy_timeout"));
      execute(writer, "insert into a values (1)");
      assertThrows(SQLException.class, () -> execute(reader, "insert into a values (2)"));
    } finally {
      guard.close();
    }
  }

  @Test
  void theWriteAheadLogShrinksAfterALongReader() throws Exception {
    Path log = folder.resolve("store.db-wal");
    FileGuard guard = file.guard(FileOwner.of(path));
    try (Connection writer = file.guarded(file.writer(), guard).getConnection();
        Statement writes = writer.createStatement()) {
      try (Connection reader = file.reader().getConnection();
          Statement reads = reader.createStatement()) {
        reader.setAutoCommit(false);
        reads.executeQuery("select count(*) from a").close();
        for (int i = 0; i < 8; i++) {
          writes.execute("insert into a values (zeroblob(1000000))");
        }
        assertTrue(Files.size(log) > 8_000_000, "the reader keeps the log from being reused");
      }
      writes.execute("insert into a values (1)"); // Its checkpoint copies the whole log.
      writes.execute("insert into a values (2)");
      assertEquals(4 << 20, Files.size(log));
    } finally {
      guard.close();
    }
  }

  @Test
  void connectingCreatesNoMissingDatabase() throws Exception {
    Files.delete(path);
    assertThrows(SQLException.class, file::hold);
    assertThrows(SQLException.class, () -> pragma(file.frozen(), "user_version"));
    assertFalse(Files.exists(path));
  }

  @Test
  void reopeningLeavesNoConnectionBehind() throws Exception {
    Path log = folder.resolve("store.db-wal");
    HeldDatabase held = new HeldDatabase(file);
    held.reopen();
    assertTrue(Files.exists(log));
    held.close();
    assertFalse(Files.exists(log), "the last connection removes the log");
  }

  @Test
  void aFailedCopyReportsTheErrorOfSqlite() throws Exception {
    try (Connection source = file.hold()) {
      Path target = folder.resolve("missing/copy.db");
      String message =
          assertThrows(SQLException.class, () -> SqliteCopy.write(source, target)).getMessage();
      assertTrue(message.contains("SQLITE_CANTOPEN"), message);
    }
  }
}
