package launcher;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.app.MemberVerticle;
import io.gossip.member.HostAndPort;
import io.gossip.remote.RemoteGossipClient;
import io.gossip.remote.RemoteOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Runs the application in real processes, with the default timing options. */
class LauncherTest {
  private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=";
  private static final String API = "/gossip/api/v1";
  private static final String UNUSED_SETTING = ".*WARN.*expectNodes.*";

  /** Can be logged when several JVMs start at once on a small host. */
  private static final String SLOW_START = ".*WARN.* and is catching up\\..*";

  private Copy ann;
  private Copy bob;
  private Copy cat;
  private List<Copy> all;

  @BeforeEach
  void create(@TempDir Path directory) throws IOException {
    ann = new Copy(directory, "ann");
    bob = new Copy(directory, "bob");
    cat = new Copy(directory, "cat");
    all = List.of(ann, bob, cat);
  }

  @AfterEach
  void close() throws IOException {
    for (Copy copy : all) {
      copy.close();
    }
  }

  @Test
  void membersReportChangesAndBecomeClusteredNodesWithTheSameFile() throws Throwable {
    for (Copy copy : all) {
      copy.addToClassPath(Path.of("conf"));
      copy.variables.put("SEEDS", "127.0.0.1:" + ann.peerPort + ",127.0.0.1:" + bob.peerPort);
      copy.variables.put("CLUSTER_KEY", KEY);
      copy.start(Shop.class);
      copy.variables.remove("GOSSIP_NAME"); // Later runs must take the name from the store.
    }
    awaitMembers(all, "ann alive", "bob alive", "cat alive");
    assertRequiresToken(ann);
    for (Copy copy : all) {
      assertEquals(1, copy.get("/order").getInteger("number"), "each has its own counter");
      assertWarnings(copy, UNUSED_SETTING);
    }

    assertReported(cat::kill, "member-failed", "failed");
    cat.awaitExit();
    assertReported(() -> cat.start(Shop.class), "member-alive", "alive");
    awaitMembers(all, "ann alive", "bob alive", "cat alive");
    List<JsonObject> historyOfCat = history(cat);
    assertReported(cat::terminate, "member-leave", "left");
    Map<Copy, List<JsonObject>> histories =
        Map.of(ann, history(ann), bob, history(bob), cat, historyOfCat);
    assertEncrypted(ann);
    stop(all, UNUSED_SETTING);

    for (Copy copy : all) {
      copy.variables.put("GOSSIP_SHARED_DATA", "memory");
      copy.start(Shop.class, "-cluster");
    }
    awaitMembers(all, "ann alive", "bob alive", "cat alive");
    int orders = 0;
    for (Copy copy : all) {
      assertEquals(++orders, copy.get("/order").getInteger("number"), "all share one counter");
      List<JsonObject> earlier = histories.get(copy);
      assertFalse(earlier.isEmpty());
      assertEquals(earlier, history(copy).stream().limit(earlier.size()).toList());
    }
    assertTrue(
        history(ann).stream().anyMatch(event -> event.getString("type").equals("member-failed")));
    assertRequiresToken(ann);
    assertEncrypted(ann);
    assertReported(cat::terminate, "member-leave", "left");
    stop(List.of(cat, bob));
    stop(List.of(ann), ".*WARN.*No remaining node can take over the shared data.*");
  }

  @Test
  void variablesConfigureTheApplicationAndMemberVerticleWithoutAFile() throws Throwable {
    ann.variables.put("GOSSIP_ENCRYPT", KEY);
    ann.start(Shop.class);
    awaitMembers(List.of(ann), "ann alive");

    bob.variables.put("GOSSIP_ENCRYPT", KEY);
    bob.variables.put("GOSSIP_JOIN", "127.0.0.1:" + ann.peerPort);
    bob.start(MemberVerticle.class, "-conf", "{\"gossip\":{\"tags\":{\"role\":\"seed\"}}}");
    awaitMembers(List.of(ann), "ann alive", "bob alive");
    eventually(() -> assertTrue(bob.log().contains("Succeeded in deploying verticle")));
    assertEquals("seed", ann.get(API + "/members/bob").getJsonObject("tags").getString("role"));
    assertEncrypted(bob);

    stop(List.of(bob));
    awaitMembers(List.of(ann), "ann alive", "bob left");
    stop(List.of(ann));
  }

  @Test
  void clusteringWithoutAFileFailsWithAHint() throws Exception {
    ann.variables.put("GOSSIP_JOIN", "127.0.0.1:" + ann.peerPort);
    ann.start(Shop.class, "-cluster");

    assertNotEquals(0, ann.awaitExit());
    assertTrue(ann.log().contains("vertx-gossip.yaml"));
    assertFalse(ann.log().contains("No ClusterManagerFactory"));
  }

  @Test
  void exitsIfTheDashboardPortIsTaken() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String address = "127.0.0.1:" + taken.getLocalPort();
      ann.variables.put("GOSSIP_WEB", address);
      ann.variables.put("GOSSIP_DB", "gossip.db");
      ann.start(Shop.class);

      assertNotEquals(0, ann.awaitExit());
      assertTrue(
          ann.log().lines().anyMatch(line -> line.contains(address) && line.contains("in use")));
    }
  }

  /** Every listener of the other copies receives the event about cat once. */
  private void assertReported(Executable change, String type, String state) throws Throwable {
    String expected = type + " cat";
    long start = System.nanoTime();
    change.execute();
    for (Copy copy : List.of(ann, bob)) {
      eventually(
          () -> {
            for (JsonObject response : copy.getFromAll("/events")) {
              List<?> events = response.getJsonArray("events").getList();
              List<?> sinceFailure =
                  events.subList(Math.max(0, events.indexOf("member-failed cat")), events.size());
              assertEquals(
                  1,
                  sinceFailure.stream().filter(expected::equals).count(),
                  expected + " in " + events);
            }
          });
    }
    System.out.printf("%s after %d ms%n", expected, (System.nanoTime() - start) / 1_000_000);
    awaitMembers(List.of(ann, bob), "ann alive", "bob alive", "cat " + state);
  }

  private static void awaitMembers(List<Copy> copies, String... expected) throws Throwable {
    for (Copy copy : copies) {
      eventually(
          () -> {
            assertEquals(200, copy.send("GET", "/gossip/health/ready", Map.of()).status());
            for (JsonObject response : copy.getFromAll(API + "/members")) {
              assertEquals(
                  List.of(expected),
                  objects(response, "members")
                      .map(member -> member.getString("name") + " " + member.getString("state"))
                      .sorted()
                      .toList());
            }
          });
    }
  }

  /** A proxy on the same host need not add a header, so its clients can appear to be local. */
  private static void assertRequiresToken(Copy copy) throws IOException {
    for (var proxy : List.of(Map.of("X-Forwarded-For", "203.0.113.7"), Map.<String, String>of())) {
      assertEquals(401, copy.send("GET", API + "/members", proxy).status());
      assertEquals(401, copy.send("GET", "/gossip/metrics", proxy).status());
      assertEquals(401, copy.send("POST", API + "/leave", proxy).status());
      assertEquals(200, copy.send("GET", "/gossip/health/live", proxy).status());
    }
  }

  /** The peer answers a query only if it is encrypted with the cluster key. */
  private static void assertEncrypted(Copy copy) throws Exception {
    Vertx vertx = Vertx.vertx();
    try {
      HostAndPort peer = new HostAndPort("127.0.0.1", copy.peerPort);
      var encrypted =
          RemoteGossipClient.create(vertx, RemoteOptions.plain(10_000).withKeys(List.of(KEY)));
      assertFalse(encrypted.listOverUdp(peer).await(20, SECONDS).members().isEmpty());
      var plain = RemoteGossipClient.create(vertx, RemoteOptions.plain(1_000));
      assertThrows(Exception.class, () -> plain.listOverUdp(peer).await(20, SECONDS));
    } finally {
      vertx.close().await(20, SECONDS);
    }
  }

  private static void stop(List<Copy> copies, String... warnings) throws Exception {
    for (Copy copy : copies) {
      copy.terminate();
      copy.awaitExit();
      assertWarnings(copy, warnings);
    }
  }

  private static void assertWarnings(Copy copy, String... expected) throws IOException {
    assertLinesMatch(
        Stream.of(expected),
        copy.log()
            .lines()
            .filter(line -> line.matches(".*(WARN|ERROR|SEVERE|Exception).*"))
            .filter(line -> !line.matches(SLOW_START)));
  }

  private static List<JsonObject> history(Copy copy) throws IOException {
    return objects(copy.get(API + "/film"), "events").toList();
  }

  private static Stream<JsonObject> objects(JsonObject json, String field) {
    return json.getJsonArray(field).stream().map(JsonObject.class::cast);
  }

  private static void eventually(Executable check) throws Throwable {
    long start = System.nanoTime();
    while (System.nanoTime() - start < SECONDS.toNanos(60)) {
      try {
        check.execute();
        return;
      } catch (IOException | AssertionError notYet) {
        Thread.sleep(50);
      }
    }
    check.execute();
  }
}
