package io.gossip.storage;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NeedsPosix;
import io.gossip.Slow;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LocalBus;
import io.gossip.monitoring.health.history.HistoryNote;
import io.gossip.node.Waiting;
import io.gossip.storage.sqlite.IntegrityCheck;
import io.gossip.storage.sqlite.SqliteFile;
import io.gossip.storage.sqlite.SqliteStore;
import io.gossip.storage.store.Batch;
import io.gossip.storage.store.FileOwner;
import io.gossip.storage.store.Identity;
import io.gossip.storage.store.PeerStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restarts, pruning and repairs of real stores. */
@Slow
class StoreMaintenanceTest {
  @TempDir Path folder;
  private final StorageRig rig = new StorageRig();

  @AfterEach
  void close() {
    rig.close();
  }

  private Path file() {
    return folder.resolve("store");
  }

  private PeerStore open(String kind) throws Exception {
    StorageOptions options = StorageRig.options(file()).setKind(kind);
    return await(new StoreOpener(rig.vertx, options).open()).store();
  }

  @ParameterizedTest
  @ValueSource(strings = {"file", "sqlite"})
  void theSigningKeySurvivesARestart(String kind) throws Exception {
    PeerStore first = open(kind);
    await(first.write(Batch.of(new Identity("me", 5, "key"))));
    await(first.close(1));
    PeerStore second = open(kind);
    Optional<Identity> identity = await(second.identity());
    await(second.close(2));
    assertEquals(Optional.of(new Identity("me", 5, "key")), identity);
  }

  @Test
  void pruningByAgeContinuesAfterItsFirstStep() throws Exception {
    PeerStore store = open("sqlite");
    try {
      await(store.write(new Batch(Optional.empty(), List.of(), PeerStoreContract.joins(1_210))));
      await(store.prune(Long.MAX_VALUE, 10_000));
      Waiting.until(rig.vertx, 20, () -> store.history(1), List::isEmpty);
    } finally {
      await(store.close(1));
    }
  }

  @Test
  void damageIsReportedWhileTheFilesAreInPlace() throws Exception {
    await(open("sqlite").close(1));
    String root = "select (rootpage - 1) * 4096 from sqlite_master where name = 'events'";
    int pageType = Integer.parseInt(StorageRig.rows(file(), root).get(0));
    byte[] bytes = Files.readAllBytes(file());
    bytes[pageType] = 'x';
    Files.write(file(), bytes);
    SqliteFile database = new SqliteFile(file(), 1);
    IntegrityCheck check = database.laterCheck().orElseThrow();
    SqliteStore store =
        new SqliteStore(
            rig.vertx,
            database.writer(),
            database.reader(),
            Optional.of(check),
            Optional.of(database.guard(FileOwner.of(file()))));
    try {
      assertTrue(check.check().startsWith(file() + " is corrupt ("));
      assertTrue(store.problem().startsWith(file() + " is corrupt ("), store.problem());
    } finally {
      await(store.close());
    }
  }

  @Test
  @NeedsPosix("deleting or replacing an open file")
  void aReadRestoresADeletedDatabase() throws Exception {
    PeerStore store = open("sqlite");
    try {
      await(store.write(Batch.of(new Identity("me", 5, ""))));
      Files.delete(file());
      assertEquals(Optional.of(new Identity("me", 5, "")), await(store.identity()));
      assertTrue(Files.exists(file()));
    } finally {
      await(store.close(1));
    }
  }

  @Test
  @NeedsPosix("permissions")
  void logsBesideTheTargetOfALinkAreRestricted() throws Exception {
    Files.createSymbolicLink(file(), Files.createFile(folder.resolve("target")));
    Path log = Files.createFile(folder.resolve("target-wal"));
    Files.setPosixFilePermissions(log, PosixFilePermissions.fromString("rw-r--r--"));
    StorePermissions.restrict(file());
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(log)));
  }

  @Test
  void aSubmittedFindingAppearsInTheRecording() throws Exception {
    rig.clock(() -> 1_700_000_000_100L).deploy(new StorageOptions().setKind("memory"));
    rig.open("me");
    rig.publish(PeerStoreContract.joins(1).get(0));
    rig.statsUntil(stats -> stats.getLong("received") == 1);
    HistoryNote note =
        new HistoryNote(1_700_000_000_050L, "finding.warning.disk", List.of("me"), "full");
    await(new LocalBus(rig.vertx).request(Addresses.DEFAULT.historyNote(), note.toJson()));
    assertEquals(List.of(note), HistoryNote.in(rig.film()));
  }
}
