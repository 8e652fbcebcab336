package io.gossip.storage;

import static io.gossip.Futures.await;
import static io.gossip.bus.SampleMembers.event;
import static io.gossip.bus.SampleMembers.plain;
import static io.gossip.storage.StorageRig.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.node.Waiting;
import io.gossip.storage.sqlite.IntegrityCheck;
import io.gossip.storage.sqlite.Migrations;
import io.gossip.storage.sqlite.SqliteFile;
import io.gossip.storage.sqlite.SqliteStore;
import io.gossip.storage.store.Batch;
import io.gossip.storage.store.Identity;
import io.gossip.storage.store.PeerRow;
import io.gossip.storage.store.PeerStore;
import io.vertx.core.Future;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

@Slow
class SqliteStoreTest extends PeerStoreContract {
  @TempDir Path folder;

  @Override
  PeerStore openStore() throws Exception {
    StorageOptions options = StorageRig.options(folder.resolve("sub/gossip.db"));
    return await(new StoreOpener(vertx, options).open()).store();
  }

  @Test
  void everythingIsThereAfterAReopen() throws Exception {
    List<MemberEvent> events = joins(3);
    await(
        store.write(
            new Batch(
                Optional.of(new Identity("a", 7, "")), List.of(row(remembered("b"))), events)));
    await(store.close(1));
    store = openStore();
    assertEquals(Optional.of(new Identity("a", 7, "")), await(store.identity()));
    assertEquals(List.of(remembered("b")), await(store.peers()));
    assertEquals(events, await(store.history(10)));
  }

  @Test
  void closingLeavesOneFileWithoutLogs() throws Exception {
    write(joins(3));
    await(store.close(1));
    Path file = folder.resolve("sub/gossip.db");
    assertFalse(Files.exists(file.resolveSibling("gossip.db-wal")), "the log must be folded in");
    assertEquals(List.of("3"), rows(file, "select count(*) from events"));
    store = openStore();
  }

  /** More than one transaction should delete at once: a start must not wait for all of it. */
  @Test
  void aLongHistoryIsCutInStepsWhileOthersWrite() throws Exception {
    fill(12_000);
    await(store.prune(0, 100));
    write(joins(1));
    Waiting.until(vertx, 20, () -> store.history(20_000).map(List::size), left -> left <= 101);
    assertEquals(joins(1), await(store.history(1)));
  }

  /** Otherwise SQLite reads and sorts the whole history to find its newest part. */
  @Test
  void theNewestEventsAreFoundByAnIndex() throws Exception {
    Path file = folder.resolve("sub/gossip.db");
    String ofAll = SqliteStore.newest("at > 1 and at <= 2").replace("?", "3");
    String ofOne = SqliteStore.newest("name = 'b' and at <= 2").replace("?", "3");
    assertTrue(plan(file, ofAll).contains("INDEX events_at"), plan(file, ofAll));
    assertTrue(plan(file, ofOne).contains("INDEX events_name"), plan(file, ofOne));
    String ofEach = plan(file, SqliteStore.LAST_OF_EACH.replace("?", "3"));
    assertFalse(ofEach.contains("SCAN events"), ofEach);
  }

  /** To read gigabytes must hold up no start, and damage in them must not stay for ever. */
  @Test
  void ofALargeFileTheHistoryIsCheckedAfterTheStart() throws Exception {
    SqliteFile file = largeAndDamaged();
    assertEquals("", file.prepare());
    IntegrityCheck check = file.laterCheck().orElseThrow();
    PeerStore used = checked(file, check);
    assertEquals("", used.problem());
    check.start(vertx);
    String found =
        Waiting.until(
            vertx, 20, () -> Future.succeededFuture(used.problem()), said -> !said.isEmpty());
    assertTrue(found.contains("is corrupt ("), found);
    await(used.close(1));
    String aside = file.prepare();
    assertTrue(aside.contains("renamed it to gossip.db.damaged-"), aside);
    assertEquals("", file.prepare());
    store = openStore();
  }

  @Test
  void whatAStartNeedsOfALargeFileIsCheckedBeforeIt() throws Exception {
    fill(5_000);
    await(store.close(1));
    Path path = folder.resolve("sub/gossip.db");
    String place = "select (rootpage - 1) * 4096 from sqlite_master where name = 'identity'";
    overwrite(path, Long.parseLong(rows(path, place).get(0)));
    String aside = new SqliteFile(path, 1_000).prepare();
    assertTrue(aside.contains("renamed it to gossip.db.damaged-"), aside);
    store = openStore();
  }

  /** Else each start of a large file would read all of it again. */
  @Test
  void aFileThatIsSoundAfterAllIsNotSuspectedForEver() throws Exception {
    fill(5_000);
    await(store.close(1));
    Path path = folder.resolve("sub/gossip.db");
    try (Connection connection = new SqliteFile(path).writer().getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("pragma user_version = " + SqliteFile.DAMAGED);
    }
    assertEquals("", new SqliteFile(path, 1_000).prepare());
    assertEquals(List.of("0"), rows(path, "pragma user_version"));
    store = openStore();
  }

  /** An agent that is told to stop must not read gigabytes first. */
  @Test
  void aStoreThatIsClosedChecksNothingMore() throws Exception {
    SqliteFile file = largeAndDamaged();
    IntegrityCheck check = file.laterCheck().orElseThrow();
    await(checked(file, check).close(1));
    assertEquals("", check.check());
    assertEquals(List.of("0"), rows(folder.resolve("sub/gossip.db"), "pragma user_version"));
    store = openStore();
  }

  private SqliteStore checked(SqliteFile file, IntegrityCheck check) {
    return new SqliteStore(
        vertx, file.writer(), file.reader(), Optional.of(check), Optional.empty());
  }

  /** For a file of which more than a kilobyte is large; its last page, of the history, is lost. */
  private SqliteFile largeAndDamaged() throws Exception {
    fill(5_000);
    await(store.close(1));
    Path path = folder.resolve("sub/gossip.db");
    overwrite(path, Files.size(path) - 4096);
    return new SqliteFile(path, 1_000);
  }

  private static void overwrite(Path path, long page) throws Exception {
    try (RandomAccessFile database = new RandomAccessFile(path.toFile(), "rw")) {
      database.seek(page);
      database.write("x".repeat(4096).getBytes(StandardCharsets.US_ASCII));
    }
  }

  /** Whoever has edited the file by hand loses that row and no other. */
  @Test
  void aRowWithAnotherTypeIsLeftOut() throws Exception {
    write(joins(3));
    try (Connection connection =
            new SqliteFile(folder.resolve("sub/gossip.db")).writer().getConnection();
        Statement statement = connection.createStatement()) {
      statement.executeUpdate("update events set port = 'x' where seq = 2");
    }
    assertEquals(List.of(joins(3).get(0), joins(3).get(2)), await(store.history(10)));
  }

  private static String plan(Path file, String query) throws Exception {
    return String.join("\n", rows(file, "explain query plan " + query));
  }

  private void fill(int events) throws Exception {
    write(joins(1));
    await(store.close(1));
    SQLiteDataSource source = new SQLiteDataSource();
    source.setUrl("jdbc:sqlite:" + folder.resolve("sub/gossip.db"));
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement()) {
      statement.executeUpdate(
          "with recursive n (i) as (select 2 union all select i + 1 from n where i <= "
              + events
              + ") insert into events (run, seq, at, type, name, host, port, state, incarnation,"
              + " tags, since, self, dialect, away, version, alive, suspect, leaving, \"left\","
              + " failed, reason, evidence) select 'long', i, at, type, name, host, port, state,"
              + " incarnation, tags, since, self, dialect, away, version, alive, suspect, leaving,"
              + " \"left\", failed, reason, evidence from n, events");
    }
    store = openStore();
  }

  @Test
  void anEventHeardTwiceIsKeptOnce() throws Exception {
    write(joins(2));
    write(joins(3));
    assertEquals(joins(3), await(store.history(10)));
  }

  @Test
  void firstAndLastSeenAreKept() throws Exception {
    write(new PeerRow(plain("a", MemberState.ALIVE, 1), 100, 100, false));
    write(new PeerRow(plain("a", MemberState.DEAD, 1), 200, 0, false));
    write(new PeerRow(plain("b", MemberState.ALIVE, 1), 200, 200, false));
    await(store.close(300)); // those who are present are seen until the end
    assertEquals(
        List.of("a|100|100", "b|200|300"),
        rows(
            folder.resolve("sub/gossip.db"),
            "select name, first_seen, last_seen from peers order by name"));
    store = openStore();
  }

  @Test
  void thereAreViewsForPeople() throws Exception {
    write(row(plain("b", MemberState.ALIVE, 1)));
    write(
        List.of(
            event("r", 1, MemberEventType.JOIN, plain("b", MemberState.ALIVE, 1)),
            event("r", 2, MemberEventType.SUSPECT, plain("b", MemberState.SUSPECT, 1)),
            event("r", 3, MemberEventType.ALIVE, plain("b", MemberState.ALIVE, 2)),
            event("r", 4, MemberEventType.SUSPECT, plain("c", MemberState.SUSPECT, 1))));
    Path file = folder.resolve("sub/gossip.db");
    assertEquals(
        List.of("b|10.0.0.1:7946|alive|2023-11-14 22:13:20"),
        rows(file, "select name, address, state, since from current_peers"));
    assertEquals(
        List.of("member-suspect|c", "member-alive|b", "member-suspect|b", "member-join|b"),
        rows(file, "select type, name from history"));
    assertEquals(
        List.of("b|1|1|0"), rows(file, "select name, came_back, suspected, failed from flaps"));
  }

  @Test
  void aRowThatSomebodyBrokeCostsNoOther() throws Exception {
    write(row(plain("a", MemberState.ALIVE, 1)), row(plain("b", MemberState.ALIVE, 1)));
    await(store.close(1));
    try (var connection =
            java.sql.DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("sub/gossip.db"));
        var statement = connection.createStatement()) {
      statement.executeUpdate("update peers set state = 'zombie' where name = 'a'");
    }
    store = openStore();
    assertEquals(List.of(plain("b", MemberState.ALIVE, 1)), await(store.peers()));
  }

  @Test
  void aNewFileIsAsFlywayWouldHaveMadeIt() throws Exception {
    Path folder = Path.of("src/main/resources/io/gossip/storage/migration");
    try (Stream<Path> migrations = Files.list(folder)) {
      assertEquals(
          migrations
              .map(file -> file.getFileName().toString())
              .sorted(
                  Comparator.comparingInt(
                      name -> Integer.parseInt(name.substring(1, name.indexOf("__")))))
              .toList(),
          Migrations.SCRIPTS);
    }
    Path theirs = this.folder.resolve("flyway.db");
    flyway(theirs).migrate();
    Path ours = this.folder.resolve("sub/gossip.db");
    flyway(ours).validate();
    assertEquals(0, flyway(ours).migrate().migrationsExecuted);
    String steps = "select version, description, type, script, checksum from flyway_schema_history";
    assertEquals(rows(theirs, steps), rows(ours, steps));
    String schema = "select lower(replace(replace(sql, ' ', ''), char(10), '')) from sqlite_master";
    assertEquals(rows(theirs, schema), rows(ours, schema));
  }

  @Test
  void aFileOfTheFirstReleaseIsTakenOnWithAllThatItHolds() throws Exception {
    Path old = folder.resolve("old.db");
    Flyway.configure(SqliteFile.class.getClassLoader())
        .dataSource("jdbc:sqlite:" + old, "", "")
        .locations("classpath:io/gossip/storage/migration")
        .target("3")
        .load()
        .migrate();
    try (Connection connection = java.sql.DriverManager.getConnection("jdbc:sqlite:" + old);
        Statement statement = connection.createStatement()) {
      statement.executeUpdate("insert into identity values (1, 'a', 1001, 1)");
    }
    new SqliteFile(old).prepare();
    assertEquals(
        List.of("a|0|0"),
        rows(
            old,
            "select name, (select count(*) from audit), (select count(*) from disagreements)"
                + " from identity"));
  }

  /** A future migration validates the history first. */
  @Test
  void flywayAcceptsTheHistoryThatTheSecondReleaseWrote() throws Exception {
    Path old = folder.resolve("old.db");
    try (Connection connection = java.sql.DriverManager.getConnection("jdbc:sqlite:" + old);
        Statement statement = connection.createStatement()) {
      statement.executeUpdate(
          Files.readString(Path.of("src/test/resources/released/schema-7.sql")));
    }
    Migrations.apply(new SqliteFile(old).writer());
    flyway(old).validate();
    assertEquals(List.of("about", "load"), rows(old, "select key from state order by key"));
  }

  private static Flyway flyway(Path file) {
    return Flyway.configure(SqliteFile.class.getClassLoader())
        .dataSource("jdbc:sqlite:" + file, "", "")
        .locations("classpath:io/gossip/storage/migration")
        .load();
  }

  /** SQLite has ended the transaction itself: what is written next must be in one again. */
  @Test
  void afterAFullDiskBatchesAreStoredAgainEachWholeOrNotAtAll() throws Exception {
    SqliteFile file = new SqliteFile(folder.resolve("small.db"));
    file.prepare();
    SQLiteDataSource small = file.writer();
    small.setMaxPageCount(60);
    SqliteStore full =
        new SqliteStore(vertx, small, file.reader(), Optional.empty(), Optional.empty());
    int stored = 0;
    Throwable refused = null;
    while (refused == null && stored < 1000) {
      Batch batch =
          new Batch(
              Optional.empty(),
              List.of(row(plain("peer" + stored, MemberState.ALIVE, 1))),
              events("run" + stored, 10));
      refused = await(full.write(batch).transform((done, no) -> Future.succeededFuture(no)));
      stored += refused == null ? 1 : 0;
    }
    assertTrue(String.valueOf(refused).contains("SQLITE_FULL"), String.valueOf(refused));
    assertEquals(stored, await(full.peers()).size(), "the batch that did not fit left a row");
    assertEquals(10 * stored, await(full.history(100_000)).size());
    try (Connection connection = file.writer().getConnection();
        Statement statement = connection.createStatement()) {
      statement.executeUpdate("delete from events"); // there is room again
    }
    await(full.write(new Batch(Optional.empty(), List.of(), events("later", 10))));
    await(full.write(new Batch(Optional.empty(), List.of(), events("last", 10))));
    assertEquals(20, await(full.history(100_000)).size());
    await(full.close(1));
  }

  private static List<MemberEvent> events(String run, int number) {
    return IntStream.rangeClosed(1, number)
        .mapToObj(
            seq -> event(run, seq, MemberEventType.UPDATE, plain("b", MemberState.ALIVE, seq)))
        .toList();
  }
}
