package io.gossip.storage;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.NeedsPosix;
import io.gossip.Platform;
import io.gossip.Slow;
import io.gossip.harness.Processes;
import io.gossip.storage.file.AuditJson;
import io.gossip.storage.file.BatchJson;
import io.gossip.storage.sqlite.SqliteFile;
import io.gossip.storage.sqlite.SqliteStore;
import io.gossip.storage.store.Batch;
import io.gossip.storage.store.FileGuard;
import io.gossip.storage.store.FileOwner;
import io.gossip.storage.store.FileOwnerTest;
import io.gossip.storage.store.Identity;
import io.gossip.storage.store.PeerStore;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteDataSource;

@Slow
class DeletedStoreTest {
  private static final Identity LATER = new Identity("a", 5000, "key");

  private final StorageRig rig = new StorageRig();
  private final List<PeerStore> stores = new ArrayList<>();
  @TempDir private Path folder;

  @AfterEach
  void close() throws Exception {
    try (rig) {
      for (PeerStore store : stores) {
        await(store.close(1));
      }
    }
  }

  private Path file() {
    return folder.resolve("data/a.db");
  }

  private PeerStore open(String kind, Path file) throws Exception {
    PeerStore store =
        await(new StoreOpener(rig.vertx, StorageRig.options(file).setKind(kind)).open()).store();
    stores.add(store);
    return store;
  }

  private PeerStore filled(String kind, Path file) throws Exception {
    PeerStore store = open(kind, file);
    List<String> lines =
        Files.readAllLines(Path.of("src/test/resources/released/mapper/plain.jsonl"));
    for (String line : lines.subList(1, lines.size())) {
      await(store.write(BatchJson.decode(new JsonObject(line))));
      await(store.keep(AuditJson.decode(new JsonObject(line))));
    }
    return store;
  }

  private static List<Object> contents(PeerStore store) throws Exception {
    return List.of(
        await(store.peers()),
        await(store.history(9)),
        await(store.state()),
        await(store.notes(0, 9, 9)),
        await(store.disagreements(0, 9, 9)),
        await(store.audit(0, 9, 9)));
  }

  private List<Path> files(String glob) throws IOException {
    List<Path> files = new ArrayList<>();
    try (DirectoryStream<Path> found = Files.newDirectoryStream(file().getParent(), glob)) {
      found.forEach(files::add);
    }
    return files;
  }

  private void delete(String glob) throws IOException {
    for (Path each : files(glob)) {
      Files.delete(each);
    }
    if (files("*").isEmpty()) {
      Files.delete(file().getParent());
    }
  }

  /** Opens what a killed process would leave. */
  private PeerStore afterCrash(String kind) throws Exception {
    Path copy = Files.createTempDirectory(folder, "crash");
    for (Path each : files("a.db{,-wal}")) {
      Files.copy(each, copy.resolve(each.getFileName()));
    }
    return open(kind, copy.resolve("a.db"));
  }

  @ParameterizedTest
  @CsvSource({
    "sqlite,*",
    "sqlite,a.db",
    "sqlite,*-wal",
    "sqlite,*-shm",
    "sqlite,*.lock",
    "file,*",
    "file,a.db",
    "file,*.lock"
  })
  @NeedsPosix("deleting or replacing an open file")
  void aWriteAfterADeletionSurvivesWithAllEarlierData(String kind, String glob) throws Exception {
    PeerStore store = filled(kind, file());
    List<Object> before = contents(store);
    assertEquals("", store.notice());
    delete(glob);
    assertEquals(before, contents(store));
    await(store.verify());
    delete(glob);
    await(store.write(Batch.of(LATER)));

    assertTrue(store.notice().contains("was deleted"), store.notice());
    assertTrue(FileOwnerTest.isOwned(file()));
    assertEquals(List.of(), files("*.{found,new}*"));
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file())));
    PeerStore next = afterCrash(kind);
    assertEquals(before, contents(next));
    assertEquals(Optional.of(LATER), await(next.identity()));
  }

  @ParameterizedTest
  @CsvSource({"sqlite,a.db,true", "sqlite,a.db-wal,true", "file,a.db,true", "file,a.db,false"})
  void anotherFileIsKept(String kind, String name, boolean newKey) throws Exception {
    assumeTrue(Platform.POSIX || !newKey, "needs POSIX: deleting or replacing an open file");
    PeerStore store = filled(kind, file());
    List<Object> before = contents(store);
    if (newKey) {
      delete(name);
    }
    Files.writeString(file().resolveSibling(name), "other");
    await(store.write(Batch.of(LATER)));

    Path kept = files("*.found-*").get(0);
    assertEquals("other", Files.readString(kept));
    assertTrue(store.notice().contains(kept.getFileName().toString()), store.notice());
    assertEquals(before, contents(afterCrash(kind)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"sqlite", "file"})
  @NeedsPosix("deleting or replacing an open file")
  void theFileOfARunningPeerIsLeftAlone(String kind) throws Exception {
    PeerStore store = filled(kind, file());
    List<Object> before = contents(store);
    delete("*");
    Files.createDirectory(file().getParent());
    Files.writeString(file(), "other");
    Process other = FileOwnerTest.ownedByAnother(file());
    try {
      assertThrows(IOException.class, () -> await(store.verify()));
      assertThrows(IOException.class, () -> await(store.write(Batch.of(LATER))));
      assertTrue(store.problem().contains("in use by another peer"), store.problem());
      assertEquals("other", Files.readString(file()));
      assertEquals(1, files("*.rescued-*").size());
      assertEquals(before, contents(open(kind, files("*.rescued-*").get(0))));
    } finally {
      Processes.kill(other);
    }
    await(store.verify());
    assertEquals("", store.problem());
    assertEquals(before, contents(afterCrash(kind)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"sqlite", "file"})
  @NeedsPosix("deleting or replacing an open file")
  void closingRestoresTheTargetOfALink(String kind) throws Exception {
    await(filled(kind, file()).close(1));
    Path link = Files.createSymbolicLink(folder.resolve("link"), file());
    PeerStore store = open(kind, link);
    List<Object> before = contents(store);
    delete("*");
    await(store.close(1));
    stores.clear();
    assertTrue(Files.isSymbolicLink(link));
    assertEquals(before, contents(open(kind, file())));
  }

  @ParameterizedTest
  @ValueSource(strings = {"sqlite", "file"})
  @NeedsPosix("deleting or replacing an open file")
  void anIdleStoreIsRestoredAndReported(String kind) throws Exception {
    String id = rig.deploy(StorageRig.options(file()).setKind(kind));
    rig.open("a");
    Files.move(file().getParent(), folder.resolve("moved"));
    rig.statsUntil(stats -> stats.getString("problem", "").contains("wrote the store again"));
    assertEquals("a", await(afterCrash(kind).identity()).orElseThrow().name());
    rig.undeploy(id);
  }

  @Test
  void aTruncatedDatabaseRefusesWrites() throws Exception {
    PeerStore store = filled("sqlite", file());
    Files.write(file(), new byte[0]);
    assertThrows(IOException.class, () -> await(store.write(Batch.of(LATER))));
    assertTrue(store.problem().contains("was overwritten"), store.problem());
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.db", "a.db-wal"})
  @NeedsPosix("deleting or replacing an open file")
  void aDeletionJustBeforeThePoolConnectsLosesNothing(String name) throws Exception {
    await(filled("sqlite", file()).close(1));
    SqliteFile database = new SqliteFile(file());
    FileGuard guard = database.guard(FileOwner.of(file()));
    DataSource writer = database.guarded(database.writer(), guard);
    AtomicBoolean first = new AtomicBoolean(true);
    DataSource late =
        new SQLiteDataSource() {
          @Override
          public Connection getConnection() throws SQLException {
            if (first.getAndSet(false)) {
              assertTrue(file().resolveSibling(name).toFile().delete());
            }
            return writer.getConnection();
          }
        };
    PeerStore store =
        new SqliteStore(
            rig.vertx,
            late,
            database.guarded(database.reader(), guard),
            Optional.empty(),
            Optional.of(guard));
    stores.set(0, store);
    List<Object> before = contents(store);
    await(store.write(Batch.of(LATER)));
    PeerStore next = afterCrash("sqlite");
    assertEquals(before, contents(next));
    assertEquals(Optional.of(LATER), await(next.identity()));
  }

  @Test
  void aVacuumIsNotReportedAsAProblem() throws Exception {
    PeerStore store = filled("sqlite", file());
    try (Connection other = DriverManager.getConnection("jdbc:sqlite:" + file());
        Statement sql = other.createStatement()) {
      sql.executeUpdate("create table big as select zeroblob(500000); pragma wal_checkpoint");
      await(store.verify());
      long length = Files.size(file());
      sql.executeUpdate("drop table big; vacuum; pragma wal_checkpoint");
      assertTrue(Files.size(file()) < length);
    }
    await(store.write(Batch.of(LATER)));
    assertEquals("", store.problem() + store.notice());
  }
}
