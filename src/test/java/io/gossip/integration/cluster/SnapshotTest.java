package io.gossip.integration.cluster;

import static io.gossip.FileModes.assertMode;
import static io.gossip.Futures.within;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.bus.Schemas;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.SnapshotRequest;
import io.gossip.cli.Console;
import io.gossip.member.Bytes;
import io.gossip.node.GossipVerticle;
import io.gossip.node.Waiting;
import io.gossip.shareddata.raft.BackupTest;
import io.gossip.shareddata.raft.data.Backup;
import io.gossip.shareddata.raft.store.Disk;
import io.gossip.shareddata.replicated.Disks;
import io.gossip.shareddata.replicated.SnapshotTransfers;
import io.gossip.shareddata.replicated.SqliteDisk;
import io.gossip.storage.StorageOptions;
import io.gossip.web.Site;
import io.gossip.web.WebOptions;
import io.gossip.web.WebVerticle;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The snapshot and decommission commands, against cluster managers with real sockets and files. */
@Timeout(120)
@Slow
class SnapshotTest {
  private final List<Vertx> started = new ArrayList<>();
  private Managers managers = new Managers();

  @TempDir private Path folder;

  @AfterEach
  void stopAll() throws Exception {
    within(60, Future.join(started.stream().map(Vertx::close).toList()));
    started.clear();
    managers = new Managers();
  }

  private String path(String name) {
    return folder.resolve(name).toString();
  }

  private Vertx start(GossipClusterOptions options) throws Exception {
    Vertx vertx = within(60, Managers.start(new GossipClusterManager(options), new VertxOptions()));
    started.add(vertx);
    return vertx;
  }

  private Vertx durable(String directory) throws Exception {
    return start(managers.options().setSharedData("disk").setDataDirectory(path(directory)));
  }

  private static String web(Vertx vertx, WebOptions options) throws Exception {
    WebVerticle verticle = new WebVerticle(options.setPort(0));
    within(60, vertx.deployVerticle(verticle));
    return verticle.url();
  }

  private static String web(Vertx vertx) throws Exception {
    return web(vertx, new WebOptions());
  }

  private static AsyncMap<String, String> map(Vertx vertx) throws Exception {
    return within(60, vertx.sharedData().<String, String>getAsyncMap("sessions"));
  }

  private static long fence(Vertx vertx) throws Exception {
    return ((FencedLock) within(60, vertx.sharedData().getLock("held"))).fence();
  }

  private static JsonObject request(Vertx vertx, String address, JsonObject body) throws Exception {
    return within(60, new LocalBus(vertx).request(address, body));
  }

  private static void awaitVoters(Vertx vertx, Predicate<List<?>> wanted) throws Exception {
    Waiting.until(
        vertx,
        30,
        () -> new LocalBus(vertx).request("gossip.stats", new JsonObject()),
        stats ->
            stats.containsKey("voting")
                && wanted.test(stats.getJsonObject("voting").getJsonArray("voters").getList()));
  }

  private static long dataId(Vertx vertx) throws Exception {
    return request(vertx, "gossip.stats", new JsonObject())
        .getJsonObject("voting")
        .getLong("dataId");
  }

  private static JsonObject summary(String... args) {
    JsonObject summary = new JsonObject(succeeds(args));
    Schemas.assertValid("snapshot-summary", summary);
    return summary;
  }

  private static String succeeds(String... args) {
    Console run = Console.run(args);
    assertEquals(0, run.exit(), run.err());
    return run.out();
  }

  private static void fails(String cause, String... args) {
    Console run = Console.run(args);
    assertEquals(1, run.exit(), run.out() + run.err());
    assertTrue(run.err().contains(cause), run.err());
  }

  private List<String> list(String directory) throws Exception {
    try (Stream<Path> files = Files.list(folder.resolve(directory))) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  @Test
  void anInMemoryClusterIsRestoredAsADurableOne() throws Exception {
    for (int i = 0; i < 3; i++) {
      start(managers.options());
    }
    Vertx writer = started.get(0);
    String large = "x".repeat(700_000);
    within(60, map(writer).put("large", large));
    awaitVoters(writer, voters -> voters.size() == 3);
    String web = web(started.get(2));
    within(60, within(60, writer.sharedData().getCounter("orders")).addAndGet(41));
    fence(writer);
    within(60, map(writer).put("long", "lives", 3_600_000));
    within(60, map(writer).put("short", "expires", 5_000));
    within(60, map(writer).put("last", "acknowledged"));
    assertEquals(
        "Saved 4 map entries and 1 counter to " + path("backup") + ".",
        succeeds("snapshot", "save", path("backup"), "--web", web).strip());
    assertMode("rw-------", folder.resolve("backup"));
    within(60, map(writer).put("later", "not saved"));
    long laterFence = ((FencedLock) within(60, writer.sharedData().getLock("later"))).fence();
    stopAll();

    JsonObject summary = new JsonObject(succeeds("snapshot", "inspect", path("backup"), "--json"));
    Schemas.assertValid("snapshot-summary", summary);
    assertEquals("node-3", summary.getString("member"));
    assertEquals(Files.size(folder.resolve("backup")), summary.getLong("bytes"));
    assertTrue(succeeds("snapshot", "inspect", path("backup")).contains("sessions (4 entries)"));
    String restored = succeeds("snapshot", "restore", path("backup"), "--data-dir", path("a"));
    assertEquals(List.of("raft.db"), list("a"));
    assertMode("rwx------", folder.resolve("a"));
    assertMode("rw-------", folder.resolve("a/raft.db"));

    Vertx first = durable("a");
    durable("b");
    Vertx reader = durable("c");
    assertEquals(large, within(60, map(reader).get("large")));
    assertEquals("acknowledged", within(60, map(reader).get("last")));
    assertNull(within(60, map(reader).get("later")));
    assertEquals(
        42, within(60, within(60, reader.sharedData().getCounter("orders")).incrementAndGet()));
    assertTrue(fence(reader) > laterFence);
    AsyncMap<String, String> sessions = map(reader);
    Waiting.until(reader, 30, sessions::size, size -> size == 3);
    assertNull(within(60, sessions.get("short")));

    awaitVoters(first, voters -> voters.size() == 3);
    assertTrue(restored.contains("Data ID: " + dataId(first)), restored);
    succeeds("decommission", "--web", web(first));
    awaitVoters(reader, voters -> !voters.contains("node-1"));
    within(60, first.close());
    assertEquals("lives", within(60, sessions.get("long")));
  }

  @Test
  void aStoppedVoterIsDecommissionedByName() throws Exception {
    Vertx first = durable("a");
    durable("b");
    Vertx third = durable("c");
    within(60, map(first).put("key", "value"));
    awaitVoters(first, voters -> voters.size() == 3);
    String web = web(first);
    fails("Cannot decommission node-3: it is running", "decommission", "node-3", "--web", web);
    fails(
        "name must be one of the voters [node-1, node-2, node-3], was other",
        "decommission",
        "other",
        "--web",
        web);

    within(60, third.close());
    Waiting.until(
        first,
        30,
        () -> new LocalBus(first).request("gossip.stats", new JsonObject()),
        stats -> stats.getJsonObject("voting").getJsonArray("missing").contains("node-3"));
    assertEquals(
        "node-3 is no longer a voter.", succeeds("decommission", "node-3", "--web", web).strip());
    awaitVoters(first, voters -> voters.size() == 1);
    assertEquals("value", within(60, map(first).get("key")));
  }

  @Test
  void aLoneSurvivorSavesItsOwnCopy() throws Exception {
    Vertx survivor = durable("a");
    durable("b");
    durable("c");
    within(60, map(survivor).put("key", "value"));
    awaitVoters(survivor, voters -> voters.size() == 3);
    String web = web(survivor);
    succeeds("snapshot", "save", path("backup"), "--web", web);
    within(60, Future.join(started.get(1).close(), started.get(2).close()));

    fails("add --local", "snapshot", "save", path("backup"), "--web", web);
    String saved = succeeds("snapshot", "save", path("own"), "--local", "--web", web);
    assertTrue(saved.startsWith("Saved 1 map entry"), saved);
    JsonObject local = new JsonObject().put("local", true);
    Schemas.assertValid("snapshot-request", local);
    Schemas.assertValid("snapshot-page", request(survivor, "gossip.snapshot", local));
    assertEquals(400, failureCode(survivor, new JsonObject().put("local", "yes")));
  }

  @Test
  void aStoppedDirectoryIsExportedUnchanged() throws Exception {
    Vertx node = durable("a");
    within(60, map(node).put("key", "value"));
    within(60, within(60, node.sharedData().getCounter("orders")).addAndGet(41));
    long dataId = dataId(node);
    long fence = fence(node);
    fails("it is in use", "snapshot", "export", path("backup"), "--data-dir", path("a"));
    stopAll();

    Map<String, Bytes> before = Disks.files(folder.resolve("a"));
    fails("must be outside", "snapshot", "export", path("a/raft.db"), "--data-dir", path("a"));
    fails("does not exist", "snapshot", "export", path("backup"), "--data-dir", path("absent"));
    SqliteDisk.open(folder.resolve("unused"), Runnable::run).close().join();
    fails("holds no copy", "snapshot", "export", path("backup"), "--data-dir", path("unused"));
    assertEquals(List.of("a", "unused"), list(""));
    JsonObject exported =
        summary("snapshot", "export", path("backup"), "--data-dir", path("a"), "--json");
    assertEquals(dataId, exported.getLong("dataId"));
    assertEquals("node-1", exported.getString("member"));
    assertFalse(exported.containsKey("damage"));
    assertMode("rw-------", folder.resolve("backup"));
    assertEquals(before, Disks.files(folder.resolve("a")));

    SqliteDisk disk = SqliteDisk.open(folder.resolve("a"), Runnable::run);
    disk.write(List.of(new Disk.SetAside()), error -> {});
    disk.close().join();
    String replaced = path("a/" + list("a").get(2));
    assertEquals(
        exported, summary("snapshot", "export", path("backup"), "--data-dir", replaced, "--json"));

    JsonObject restored =
        summary("snapshot", "restore", path("backup"), "--data-dir", path("b"), "--json");
    Vertx next = durable("b");
    assertEquals("value", within(60, map(next).get("key")));
    assertEquals(41, within(60, within(60, next.sharedData().getCounter("orders")).get()));
    assertTrue(fence(next) > fence);
    assertEquals(dataId(next), restored.getLong("dataId"));
  }

  private JsonObject exportDamaged(Path file, byte[] content) throws Exception {
    Files.write(file, content);
    String directory = file.getParent().toString();
    fails("Add --allow-damaged", "snapshot", "export", path("rest"), "--data-dir", directory);
    JsonObject rest =
        summary(
            "snapshot",
            "export",
            path("rest"),
            "--data-dir",
            directory,
            "--allow-damaged",
            "--json");
    assertTrue(rest.getString("damage").contains("raft.db is damaged"), rest.encode());
    assertArrayEquals(content, Files.readAllBytes(file));
    return rest;
  }

  private static byte[] flipped(byte[] content, String text) {
    byte[] changed = content.clone();
    String all = new String(content, StandardCharsets.ISO_8859_1);
    for (int at = all.indexOf(text); at >= 0; at = all.indexOf(text, at + 1)) {
      changed[at] ^= 1;
    }
    return changed;
  }

  @Test
  void theReadablePartOfADamagedDirectoryIsExportedOnRequest() throws Exception {
    Vertx node = durable("a");
    for (int i = 0; i < 10; i++) {
      within(60, map(node).put("key" + i, ("value" + i).repeat(50_000)));
    }
    succeeds("snapshot", "save", path("backup"), "--web", web(node));
    stopAll();

    Path log = folder.resolve("a/raft.db");
    assertEquals(
        7, exportDamaged(log, flipped(Files.readAllBytes(log), "key7")).getLong("entries"));

    succeeds("snapshot", "restore", path("backup"), "--data-dir", path("b"));
    Path chunks = folder.resolve("b/raft.db");
    byte[] intact = Files.readAllBytes(chunks);
    for (byte[] content :
        List.of(flipped(intact, "key7"), Arrays.copyOf(intact, intact.length - 8_192))) {
      long entries = exportDamaged(chunks, content).getLong("entries");
      assertTrue(entries >= 5 && entries < 10, entries + " entries");
    }

    Files.write(chunks, new byte[8_192]);
    fails(
        "no data is readable",
        "snapshot",
        "export",
        path("rest"),
        "--data-dir",
        path("b"),
        "--allow-damaged");
  }

  @Test
  void badFilesAndUsedDirectoriesAreRefused() throws Exception {
    Vertx node = durable("live");
    within(60, map(node).put("key", "value"));
    succeeds("snapshot", "save", path("good"), "--web", web(node));
    byte[] good = Files.readAllBytes(folder.resolve("good"));

    byte[] altered = good.clone();
    altered[good.length - 40] ^= 1;
    assertRefused(altered, "it is truncated or damaged (wrong checksum)");
    assertRefused(Arrays.copyOf(good, good.length - 1), "it is truncated or damaged");
    assertRefused(Arrays.copyOf(good, good.length + 1), "it is truncated or damaged");
    assertRefused(Arrays.copyOf(good, 10), "it is truncated after 10 bytes");
    assertRefused(new byte[0], "it is truncated after 0 bytes");
    assertRefused(new byte[100], "it is not a snapshot file");
    byte[] newer = good.clone();
    newer[11] = 2;
    assertRefused(newer, "it has format 2, but this version reads format 1");
    fails("no such file", "snapshot", "inspect", path("absent"));

    fails("is not empty", "snapshot", "restore", path("good"), "--data-dir", path("live"));
    assertEquals(List.of("raft.db", "raft.db-position", "raft.db-wal"), list("live"));
    fails("is in the way", "snapshot", "restore", path("good"), "--data-dir", path("good"));
    assertArrayEquals(good, Files.readAllBytes(folder.resolve("good")));
    Files.createDirectories(folder.resolve("volume/lost+found"));
    succeeds("snapshot", "restore", path("good"), "--data-dir", path("volume"));
  }

  private void assertRefused(byte[] content, String cause) throws Exception {
    Files.write(folder.resolve("bad"), content);
    fails(cause, "snapshot", "inspect", path("bad"));
    fails(cause, "snapshot", "restore", path("bad"), "--data-dir", path("new"));
    assertFalse(Files.exists(folder.resolve("new")));
  }

  @Test
  void savingIsPrivilegedAndAudited() throws Exception {
    GossipClusterOptions options = managers.options();
    options.getGossip().setStorage(true);
    Vertx node = start(options.setStorage(new StorageOptions().setFile(path("gossip.db"))));
    within(60, map(node).put("key", "a secret"));
    String off = web(node, new WebOptions().setActions("off"));
    fails("Actions are disabled", "snapshot", "save", path("backup"), "--web", off);
    fails("Actions are disabled", "decommission", "--web", off);

    Site site = Site.on(node, "gossip");
    assertEquals(401, site.anonymous().postJson("/api/v1/snapshot", "{}").status());
    assertEquals(401, site.anonymous().postJson("/api/v1/decommission", "{}").status());
    succeeds("snapshot", "save", path("backup"), "--web", web(node));
    Waiting.until(
        node,
        30,
        () -> site.getting("/api/v1/audit"),
        audit ->
            audit.body().contains("\"action\":\"snapshot\",\"outcome\":\"done\"")
                && audit.body().contains("\"action\":\"snapshot\",\"outcome\":\"refused\""));
  }

  @Test
  void aFailedSaveNamesItsCauseAndKeepsThePreviousFile() throws Exception {
    Files.writeString(folder.resolve("backup"), "previous");
    Vertx agent = Vertx.vertx();
    started.add(agent);
    within(60, agent.deployVerticle(new GossipVerticle(new Managers().options().getGossip())));
    String plain = web(agent);
    fails("not a clustered Vert.x node", "snapshot", "save", path("backup"), "--web", plain);
    fails("not a clustered Vert.x node", "decommission", "--web", plain);

    Vertx voter = start(managers.options());
    String web = web(voter);
    fails(
        "no map, lock or counter has been used", "snapshot", "save", path("backup"), "--web", web);
    within(60, map(voter).put("key", "value"));
    fails("no other node can take over the data", "decommission", "--web", web);
    fails("it is a directory", "snapshot", "save", folder.toString(), "--web", web);
    fails("does not exist", "snapshot", "save", path("absent/backup"), "--web", web);

    Vertx client = start(managers.options());
    String other = web(client);
    succeeds("decommission", "--web", other);
    assertEquals("value", within(60, map(client).get("key")));
    fails(
        "this node has no replica. Send the request to a voter: node-1",
        "snapshot",
        "save",
        path("backup"),
        "--web",
        other);
    assertEquals(List.of("backup"), list(""));
    assertEquals("previous", Files.readString(folder.resolve("backup")));
  }

  @Test
  void transfersAreLimitedAndCanBeCancelled() throws Exception {
    Vertx node = start(managers.options());
    within(60, map(node).put("key", "value"));
    JsonObject page = new JsonObject();
    for (int i = 0; i < SnapshotTransfers.MAX_OPEN; i++) {
      page = request(node, "gossip.snapshot", new JsonObject());
      Schemas.assertValid("snapshot-page", page);
    }
    assertEquals(429, failureCode(node, new JsonObject()));
    JsonObject next = new JsonObject().put("id", page.getString("id"));
    assertTrue(
        request(node, "gossip.snapshot", next.copy().put("cancel", true)).getBoolean("last"));
    assertEquals(404, failureCode(node, next));
    assertEquals(400, failureCode(node, new JsonObject().put("cancel", true)));
    assertEquals(400, failureCode(node, new JsonObject().put("page", 1)));
    succeeds("snapshot", "save", path("backup"), "--web", web(node));
  }

  @Test
  void anAbandonedTransferExpires() throws Exception {
    Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    started.add(vertx);
    SnapshotTransfers transfers = new SnapshotTransfers(vertx, 1);
    Future<Backup> backup = Future.succeededFuture(BackupTest.sample());
    Future<JsonObject> second =
        vertx
            .timer(1)
            .compose(onLoop -> transfers.serve(new SnapshotRequest("", false), () -> backup))
            .compose(first -> vertx.timer(2).map(first.getString("id")))
            .compose(id -> transfers.serve(new SnapshotRequest(id, false), () -> backup));
    assertEquals(404, assertThrows(ReplyException.class, () -> within(60, second)).failureCode());
  }

  private static int failureCode(Vertx node, JsonObject body) {
    return assertThrows(ReplyException.class, () -> request(node, "gossip.snapshot", body))
        .failureCode();
  }
}
