package io.gossip.integration.cluster;

import static io.gossip.Futures.within;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NeedsPosix;
import io.gossip.Slow;
import io.gossip.bus.Schemas;
import io.gossip.bus.internal.LocalBus;
import io.gossip.node.Waiting;
import io.gossip.shareddata.replicated.SqliteDisk;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Cluster managers with real sockets and SQLite files. */
@Timeout(120)
@Slow
class DataDirectoryTest {
  private final List<Vertx> started = new ArrayList<>();
  private final List<GossipClusterManager> running = new ArrayList<>();
  private Managers managers = new Managers();

  @TempDir private Path folder;

  @AfterEach
  void stopAll() throws Exception {
    within(60, Future.join(started.stream().map(Vertx::close).toList()));
    started.clear();
    running.clear();
    managers = new Managers();
  }

  private GossipClusterOptions options(String directory) {
    return managers
        .options()
        .setSharedData("disk")
        .setDataDirectory(folder.resolve(directory).toString());
  }

  private Vertx start(GossipClusterOptions options) throws Exception {
    GossipClusterManager manager = new GossipClusterManager(options);
    Vertx vertx = within(60, Managers.start(manager, new VertxOptions()));
    started.add(vertx);
    running.add(manager);
    return vertx;
  }

  private Vertx start(String directory) throws Exception {
    return start(options(directory));
  }

  private static AsyncMap<String, String> map(Vertx vertx) throws Exception {
    return within(60, vertx.sharedData().<String, String>getAsyncMap("m"));
  }

  private static JsonObject stats(Vertx vertx, int voters) throws Exception {
    return Waiting.until(
        vertx,
        30,
        () -> new LocalBus(vertx).request("gossip.stats", new JsonObject()),
        stats -> stats.getJsonObject("gauges").getInteger("voting.voters", 0) == voters);
  }

  private Path storedValue() throws Exception {
    within(60, map(start("a")).put("key", "a recognizable value"));
    stopAll();
    return folder.resolve("a").resolve(SqliteDisk.FILE);
  }

  private void assertRefusedAndKept(Path file, String cause) throws Exception {
    byte[] before = Files.readAllBytes(file);
    String message = assertThrows(IllegalStateException.class, () -> start("a")).getMessage();
    assertTrue(message.startsWith("Cannot use dataDirectory " + file.getParent()), message);
    assertTrue(message.contains(cause), message);
    assertArrayEquals(before, Files.readAllBytes(file));
    managers = new Managers();
  }

  @Test
  void aDirectoryWithOtherDataThanTheDataIdIsRefusedAndKept() throws Exception {
    storedValue();
    String message =
        assertThrows(IllegalStateException.class, () -> start(options("a").setDataId(7)))
            .getMessage();
    assertTrue(message.startsWith("dataId is 7, but the data directory holds the data "), message);
    managers = new Managers();
    assertEquals("a recognizable value", within(60, map(start("a")).get("key")));
  }

  @Test
  void aRemovedDirectoryIsWrittenAgainAndReported() throws Exception {
    Vertx vertx = start("a");
    within(60, map(vertx).put("before", "1"));
    Files.move(folder.resolve("a"), folder.resolve("moved"));
    Waiting.until(
        vertx,
        10,
        () -> new LocalBus(vertx).request("gossip.stats", new JsonObject()),
        stats ->
            stats.encode().contains("disk-failed") && stats.encode().contains("wrote it again"));
    within(60, map(vertx).put("after", "2"));
    assertTrue(within(60, running.get(0).ready()));
    stopAll();
    assertEquals(Map.of("before", "1", "after", "2"), within(60, map(start("a")).entries()));
  }

  @Test
  void aNodeThatWaitsForItsDataIdReportsAProblem() throws Exception {
    Vertx vertx = start(options("a").setDataId(7));
    JsonObject stats =
        Waiting.until(
            vertx,
            30,
            () -> new LocalBus(vertx).request("gossip.stats", new JsonObject()),
            reply -> reply.containsKey("quorumLoss"));
    Schemas.assertValid("stats", stats);
    assertTrue(
        stats.getJsonArray("problems").encode().contains("no reachable node holds the data 7"),
        stats::encode);
    assertEquals(false, within(60, running.get(0).ready()));
  }

  @Test
  void dataSurvivesARestartUnderOtherNames() throws Exception {
    for (String directory : List.of("a", "b", "c")) {
      start(directory);
    }
    within(60, map(started.get(1)).put("key", "value"));
    stats(started.get(1), 3);
    stopAll();

    for (String directory : List.of("c", "a", "b")) {
      GossipClusterOptions options = options(directory);
      options.getGossip().setName("new-" + directory);
      start(options);
    }
    assertEquals("value", within(60, map(started.get(0)).get("key")));
    JsonObject stats = stats(started.get(0), 3);
    Schemas.assertValid("stats", stats);
    JsonObject voting = stats.getJsonObject("voting");
    assertTrue(voting.getBoolean("durable"));
    assertEquals(
        Set.of("new-a", "new-b", "new-c"),
        Set.copyOf(voting.getJsonArray("voters").stream().toList()));

    within(60, running.get(0).decommission());
    stats(started.get(1), 1);
    assertEquals("value", within(60, map(started.get(0)).get("key")));
  }

  @Test
  void theOnlyNodeCannotBeDecommissioned() throws Exception {
    within(60, map(start("a")).put("key", "value"));
    assertEquals(
        "Cannot decommission this node: no other node can take over the data",
        assertThrows(IllegalStateException.class, () -> within(60, running.get(0).decommission()))
            .getMessage());
  }

  @Test
  @NeedsPosix("permissions")
  void filesAreOwnerOnly() throws Exception {
    within(60, map(start("a")).put("key", "value"));
    assertEquals("rwx------", mode(folder.resolve("a")));
    try (Stream<Path> files = Files.list(folder.resolve("a"))) {
      assertEquals(
          List.of("raft.db rw-------", "raft.db-position rw-------", "raft.db-wal rw-------"),
          files.sorted().map(file -> file.getFileName() + " " + mode(file)).toList());
    }
  }

  private static String mode(Path file) {
    return PosixFilePermissions.toString(
        assertDoesNotThrow(() -> Files.getPosixFilePermissions(file)));
  }

  @Test
  void aDirectoryInUseIsRefused() throws Exception {
    within(60, map(start("a")).put("key", "value"));
    String message = assertThrows(IllegalStateException.class, () -> start("a")).getMessage();
    assertTrue(message.contains("raft.db is in use by another node"), message);
    assertEquals("value", within(60, map(started.get(0)).get("key")));
  }

  @Test
  void aCopiedDirectoryIsRefused() throws Exception {
    Path file = storedValue();
    Files.copy(file, Files.createDirectory(folder.resolve("b")).resolve(SqliteDisk.FILE));
    Vertx original = start("a");
    String message = assertThrows(IllegalStateException.class, () -> start("b")).getMessage();
    assertTrue(
        message.contains("it is a copy of the directory that the running node node-1 uses"),
        message);
    assertEquals("a recognizable value", within(60, map(original).get("key")));
  }

  @Test
  void damagedFilesAreRefusedAndKept() throws Exception {
    Path file = storedValue();
    byte[] intact = Files.readAllBytes(file);

    byte[] flipped = intact.clone();
    flipped[new String(intact, StandardCharsets.ISO_8859_1).indexOf("recognizable")] ^= 1;
    Files.write(file, flipped);
    assertRefusedAndKept(file, "is damaged (wrong checksum in row");

    for (int length : List.of(0, 10, intact.length - 4_096)) {
      Files.write(file, Arrays.copyOf(intact, length));
      assertRefusedAndKept(file, "is damaged (");
    }

    Files.write(file, intact);
    assertEquals("a recognizable value", within(60, map(start("a")).get("key")));
  }

  /** Fails if an encoding changes without a new format number and a migration. */
  @Test
  void aRecordedFileOfFormat1Opens() throws Exception {
    Path file = Files.createDirectory(folder.resolve("a")).resolve(SqliteDisk.FILE);
    for (String line : Files.readAllLines(Path.of("src/test/resources/raft/format-1.sql"))) {
      if (!line.startsWith("--")) {
        execute(file, line);
      }
    }
    Vertx vertx = start("a");
    assertEquals(21, within(60, map(vertx).size()));
    assertEquals("value", within(60, map(vertx).get("single")));
    assertEquals("v19", within(60, map(vertx).get("k19")));
    assertEquals(42, within(60, vertx.sharedData().getCounter("c").compose(Counter::get)));
  }

  @Test
  void otherFormatsAreRefusedAndKept() throws Exception {
    Path file = storedValue();
    execute(file, "PRAGMA user_version = 2");
    assertRefusedAndKept(file, "has format 2, but this version reads format 1");
    execute(file, "PRAGMA application_id = 0");
    assertRefusedAndKept(file, "was not created by vertx-gossip");
  }

  private static void execute(Path file, String sql) throws Exception {
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  @Test
  void automaticRecoveryIsRefused() {
    GossipClusterOptions options = options("a").setRestartMillis(5_000);
    String message =
        assertThrows(IllegalArgumentException.class, () -> start(options)).getMessage();
    assertTrue(message.startsWith("restartMillis must be 0 if dataDirectory is set"), message);
  }
}
