package io.gossip.storage;

import static io.gossip.bus.SampleMembers.event;
import static io.gossip.bus.SampleMembers.plain;
import static io.gossip.storage.StorageRig.options;
import static io.gossip.storage.StorageRig.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.bus.internal.StorageOpened;
import io.gossip.member.Member;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.vertx.core.json.JsonObject;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Disks and files as they should not be: the peer starts all the same, and it is said. */
@Slow
class StorageTroubleTest {
  private static final long AT = 1_700_000_000_000L;

  /** The first incarnation of a start at that second of which no earlier ones are known. */
  private static final long START = 1 + 1_700_000_000 % (1 << 19);

  @TempDir Path folder;
  private final StorageRig rig = new StorageRig();

  @AfterEach
  void close() {
    rig.close();
  }

  @Test
  void aDamagedDatabaseIsSetAside() throws Exception {
    rig.openOnce(options(file()), "a");
    try (RandomAccessFile raw = new RandomAccessFile(file().toFile(), "rw")) {
      raw.seek(100);
      raw.write(new byte[(int) raw.length() - 100]);
    }
    rig.clock(() -> AT).deploy(options(file()));
    assertEquals(new StorageOpened("b", START, List.of(), List.of(), ""), rig.open("b"));
    assertEquals(START + 1001, rig.open("b").incarnation(), "from here on they are counted again");
    assertTrue(Files.size(aside()) > 100);
    String said = rig.stats().getString("setAside");
    assertTrue(said.contains(aside().getFileName().toString()), said);
  }

  @Test
  void aTruncatedDatabaseIsSetAside() throws Exception {
    rig.openOnce(options(file()), "a");
    try (RandomAccessFile raw = new RandomAccessFile(file().toFile(), "rw")) {
      raw.setLength(5000);
    }
    assertEquals(START, rig.clock(() -> AT).openOnce(options(file()), "b").incarnation());
    assertEquals(5000, Files.size(aside()));
  }

  @Test
  void withoutAFolderToWriteToItStartsAndSaysSo() throws Exception {
    Files.writeString(folder.resolve("plain"), "no folder"); // holds for root, unlike permissions
    Path impossible = folder.resolve("plain/gossip.db");
    rig.clock(() -> AT).deploy(options(impossible));
    StorageOpened opened = rig.open("a");
    assertEquals(START, opened.incarnation(), "never used before, though nothing is kept");
    assertTrue(opened.problem().contains(impossible.toString()), opened.problem());
    assertEquals(opened.problem(), rig.stats().getString("problem"));
    assertTrue(rig.stats().getLong("failed") > 0, "an alert goes by this number");
    rig.publish(event("r", 1, MemberEventType.JOIN, plain("b", MemberState.ALIVE, 1)));
    rig.statsUntil(stats -> stats.getInteger("written") >= 3);
    StorageOpened again = rig.open("a");
    assertTrue(again.incarnation() > opened.incarnation());
    assertEquals(List.of(plain("b", MemberState.ALIVE, 1)), again.peers());
  }

  @Test
  void aFolderThatLostItsWritePermissionStillTellsWhatItHolds() throws Exception {
    String id = rig.deploy(options(file()));
    rig.open("me");
    rig.publish(event("r", 1, MemberEventType.JOIN, plain("b", MemberState.ALIVE, 1)));
    rig.undeploy(id);
    Path lock = folder.resolve("gossip.db.lock");
    Files.delete(lock);
    Files.createDirectory(lock); // no lock can be made, as in a folder that is read-only
    byte[] before = Files.readAllBytes(file());
    rig.clock(() -> AT);
    StorageOpened opened = rig.openOnce(options(file()), null);
    assertEquals("me", opened.name());
    assertEquals(START + 1001, opened.incarnation(), "above those of the file, near to them");
    assertEquals(List.of(plain("b", MemberState.ALIVE, 1)), opened.peers());
    assertFalse(opened.problem().isEmpty());
    assertEquals(-1, Arrays.mismatch(before, Files.readAllBytes(file())));
  }

  @Test
  void whatTheDiskRefusesWaitsAndIsWrittenLater() throws Exception {
    String id = rig.clock(() -> AT).deploy(options(file()));
    rig.open("me");
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file());
        Statement statement = connection.createStatement()) {
      statement.execute("begin immediate"); // as long as this lasts nobody else can write
      rig.publish(event("r", 1, MemberEventType.JOIN, plain("b", MemberState.ALIVE, 1)));
      JsonObject stats = rig.statsUntil(now -> now.getInteger("failed") > 0);
      assertTrue(stats.getString("problem").contains("cannot write"), stats.encode());
      assertEquals(1, stats.getInteger("written"));
      StorageOpened opened = rig.open("me"); // answered all the same, from what is held here
      assertEquals(START + 1001, opened.incarnation(), "a crash now must not use it again");
      assertFalse(opened.problem().isEmpty());
      statement.execute("rollback");
    }
    rig.statsUntil(now -> now.getInteger("queued") == 0 && now.getString("problem") == null);
    assertEquals(List.of("b"), rows(file(), "select name from peers"));
    assertEquals(
        List.of(String.valueOf(START + 2001)), rows(file(), "select reserved from identity"));
    rig.undeploy(id);
  }

  @Test
  void whatIsRefusedInTheMiddleLeavesNothing() throws Exception {
    String id = rig.deploy(options(file()));
    rig.open("me");
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file());
        Statement statement = connection.createStatement()) {
      statement.execute("pragma busy_timeout = 5000");
      statement.execute(
          "create trigger stop before insert on events begin select raise(abort, 'no room'); end");
      rig.publish(event("r", 1, MemberEventType.JOIN, plain("b", MemberState.ALIVE, 1)));
      rig.statsUntil(stats -> stats.getInteger("failed") > 0);
      assertEquals(List.of(), rows(file(), "select name from peers"));
      statement.execute("drop trigger stop");
    }
    rig.statsUntil(stats -> stats.getString("problem") == null);
    rig.undeploy(id);
    assertEquals(List.of("b"), rows(file(), "select name from peers"));
    assertEquals(List.of("b"), rows(file(), "select name from events"));
  }

  /** The lock cannot be made at first; as after a full disk, or one that was read-only. */
  @ParameterizedTest
  @ValueSource(strings = {"sqlite", "file"})
  void whatCouldNotBeOpenedIsUsedOnceItCan(String kind) throws Exception {
    rig.clock(() -> AT + 100);
    StorageOptions options = options(file()).setKind(kind);
    String id = rig.deploy(options);
    rig.open("me");
    rig.publish(event("r", 1, MemberEventType.JOIN, plain("b", MemberState.ALIVE, 1)));
    rig.undeploy(id);
    Path lock = folder.resolve("gossip.db.lock");
    Files.delete(lock);
    Files.createDirectory(lock);

    id = rig.deploy(options);
    StorageOpened opened = rig.open("me");
    assertFalse(opened.problem().isEmpty());
    rig.publish(event("s", 1, MemberEventType.JOIN, plain("c", MemberState.ALIVE, 1)));
    rig.statsUntil(stats -> stats.getInteger("written") >= 3);
    Files.delete(lock);
    rig.statsUntil(stats -> stats.getString("problem") == null);
    rig.publish(event("s", 2, MemberEventType.JOIN, plain("d", MemberState.ALIVE, 1)));
    StorageOpened next = rig.open("me");
    assertEquals(opened.incarnation() + 1001, next.incarnation());
    rig.undeploy(id);

    rig.deploy(options);
    StorageOpened last = rig.open(null);
    assertEquals(next.incarnation() + 1001, last.incarnation());
    assertEquals(List.of("b", "c", "d"), last.peers().stream().map(Member::name).toList());
    assertEquals(
        List.of("b", "c", "d"),
        rig.film().getJsonArray("events").stream()
            .map(event -> ((JsonObject) event).getJsonObject("member").getString("name"))
            .toList());
  }

  /** A backup may do so; what is locked is not damaged. */
  @Test
  void aDatabaseThatSomebodyHasLockedIsUsedAfterwardsWithAllThatItHolds() throws Exception {
    rig.openOnce(options(file()), "a");
    try (Connection backup = DriverManager.getConnection("jdbc:sqlite:" + file());
        Statement statement = backup.createStatement()) {
      statement.execute("pragma locking_mode = exclusive");
      statement.execute("begin exclusive");
      rig.clock(() -> AT).deploy(options(file()));
      String problem = rig.open("a").problem();
      assertTrue(problem.contains("cannot be opened"), problem);
      assertFalse(problem.contains("damaged"), problem);
      statement.execute("rollback");
    }
    rig.statsUntil(stats -> stats.getString("problem") == null);
    assertEquals(List.of(), asides());
    assertEquals(List.of("a"), rows(file(), "select name from identity"));
  }

  @Test
  void aDamagedDatabaseIsNotMovedWhileSomebodyReadsIt() throws Exception {
    rig.openOnce(options(file()), "a");
    String id;
    try (Connection reader = DriverManager.getConnection("jdbc:sqlite:" + file());
        Statement statement = reader.createStatement();
        ResultSet rows = statement.executeQuery("select name from identity")) {
      assertTrue(rows.next());
      try (RandomAccessFile raw = new RandomAccessFile(file().toFile(), "rw")) {
        raw.seek(100);
        raw.write(new byte[(int) raw.length() - 100]);
      }
      id = rig.clock(() -> AT).deploy(options(file()));
      String problem = rig.open("b").problem();
      assertTrue(problem.contains("another program has it open"), problem);
      assertEquals(List.of(), asides());
    }
    rig.statsUntil(stats -> stats.getString("problem") == null);
    assertEquals(1, asides().size());
    rig.undeploy(id);
    assertEquals(List.of("b"), rows(file(), "select name from identity"));
  }

  private Path file() {
    return folder.resolve("gossip.db");
  }

  /** The one file that was set aside. */
  private Path aside() throws Exception {
    assertEquals(1, asides().size(), asides().toString());
    return asides().get(0);
  }

  private List<Path> asides() throws Exception {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(
              file -> file.getFileName().toString().matches("gossip\\.db\\.damaged-\\d{8}-\\d{6}"))
          .toList();
    }
  }
}
