package io.gossip.web;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.assembly.LocalMember;
import io.gossip.assembly.MemberCalls;
import io.gossip.bus.Schemas;
import io.gossip.bus.internal.KeyedAnnouncement;
import io.gossip.cli.Console;
import io.gossip.client.NotExclusive;
import io.gossip.client.Registration;
import io.gossip.member.Bytes;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.gossip.node.runtime.GossipNode;
import io.gossip.services.keyed.Status;
import io.gossip.web.auth.ApiToken;
import io.vertx.core.Future;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What real peers report about their services, through the HTTP API and the command. */
@Timeout(90)
@Slow
class ServiceActivityTest {
  private static final String ACTIVITY = "/api/v1/services?activity=true";
  private static final String LOCATE = "/api/v1/services/locate";
  private static final String ALICE = "alice <b>\u001b[31m";

  private final LoopbackPeers peers = new LoopbackPeers();
  private final Map<String, String> loadedOn = new ConcurrentHashMap<>();

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  /** The error of the handler quotes the key, as applications' errors do. */
  private Registration serve(String member) throws Exception {
    return await(
        peers
            .client(member)
            .keyed("carts")
            .serve(
                NotExclusive.keyed(),
                key -> {
                  loadedOn.put(key.key(), member);
                  return Future.succeededFuture("");
                },
                (cart, request) ->
                    "fail".equals(request.body())
                        ? Future.failedFuture(new IOException("no row for " + request.key()))
                        : Future.succeededFuture(cart),
                (key, cart) -> Future.succeededFuture()));
  }

  private JsonObject awaitActivity(Site site, Predicate<JsonObject> wanted) throws Exception {
    JsonObject json =
        Waiting.until(
                peers.vertx(), 45, () -> site.getting(ACTIVITY), now -> wanted.test(now.json()))
            .json();
    Schemas.assertValid("services", json);
    return json;
  }

  /** Returns the members that the dashboard of a peer calls from now on. */
  private List<String> recordCalls(String peer) {
    MemberCalls real = LocalMember.of(peers.vertx(), peer).calls();
    List<String> members = new CopyOnWriteArrayList<>();
    MemberCalls recording =
        new MemberCalls() {
          @Override
          public Future<Bytes> call(String member, String endpoint, Bytes payload, long millis) {
            members.add(member);
            return real.call(member, endpoint, payload, millis);
          }

          @Override
          public Future<Bytes> relay(
              String via, String member, String endpoint, Bytes payload, long millis) {
            members.add(member);
            return real.relay(via, member, endpoint, payload, millis);
          }

          @Override
          public Runnable serve(String endpoint, Endpoint handler) {
            return real.serve(endpoint, handler);
          }
        };
    LocalMember.of(peers.vertx(), peer).useCalls(recording);
    return members;
  }

  private static Object at(JsonObject json, String path) {
    return JsonPointer.from(path).queryJson(json);
  }

  private static Predicate<JsonObject> has(String path, Object value) {
    return json -> value.equals(at(json, path));
  }

  private static JsonObject locate(Site site, String key) throws Exception {
    JsonObject json =
        site.postJson(LOCATE, JsonObject.of("service", "carts", "key", key).encode()).json();
    Schemas.assertValid("key-location", json);
    return json;
  }

  private static String command(Site site, String... args) {
    List<String> line = new CopyOnWriteArrayList<>(args);
    line.addAll(0, List.of("services", "--web=127.0.0.1:" + site.verticle.actualPort()));
    Console run = Console.run(line.toArray(String[]::new));
    return run.out() + run.err();
  }

  @Test
  void theFiguresAddUpOverCallersAndServersAndOnlyTheKeyRoutesShowKeys() throws Exception {
    peers.group("a", "b", "caller", "viewer");
    serve("a");
    serve("b");
    Site site = Site.on(peers.vertx(), "viewer");
    for (int i = 0; i < 20; i++) {
      await(peers.client("caller").keyed("carts").request("bob-" + i, ""));
      await(peers.client("a").keyed("carts").request(ALICE, ""));
    }
    assertThrows(
        Exception.class, () -> await(peers.client("caller").keyed("carts").request(ALICE, "fail")));

    JsonObject json =
        awaitActivity(
            site,
            has("/keyed/items/0/calls/requests", 41).and(has("/keyed/items/0/work/requests", 41)));
    JsonObject carts = (JsonObject) at(json, "/keyed/items/0");
    assertEquals(4, at(json, "/activity/answered"));
    assertEquals(2, at(carts, "/calls/callers"));
    assertEquals(JsonObject.of("failed", 1, "notRun", 0, "unknown", 0), at(carts, "/calls/errors"));
    assertEquals(21, at(carts, "/work/loads"));
    assertEquals(21, at(carts, "/activeKeys"));
    assertEquals(
        (int) loadedOn.values().stream().filter("a"::equals).count(),
        at(carts, "/members/items/0/work/loads"));
    assertEquals(
        41,
        ((JsonArray) at(carts, "/calls/history/rate"))
            .stream().mapToDouble(rate -> 5 * (Double) rate).sum(),
        0.01);
    assertEquals("no row for …", at(carts, "/lastError/text"));
    assertEquals("handler", at(carts, "/lastError/kind"));
    assertEquals(loadedOn.get(ALICE), at(carts, "/lastError/member"));

    JsonObject busiest = site.get("/api/v1/services/keys?service=carts").json();
    Schemas.assertValid("service-keys", busiest);
    assertEquals(ALICE, at(busiest, "/keys/0/key"));
    assertEquals(20, busiest.getJsonArray("keys").size());
    for (String key : List.copyOf(loadedOn.keySet())) {
      JsonObject location = locate(site, key);
      assertEquals(loadedOn.get(key), location.getString("owner"), key);
      assertEquals(loadedOn.get(key), at(location, "/instances/0/member"), key);
      assertTrue(location.getBoolean("active"), key);
    }
    JsonObject unused = locate(site, "carol");
    assertFalse(unused.getBoolean("active"));
    assertFalse(loadedOn.containsKey("carol"));
    await(peers.client("caller").keyed("carts").request("carol", ""));
    assertEquals(loadedOn.get("carol"), unused.getString("owner"));

    Site server = Site.on(peers.vertx(), loadedOn.get(ALICE));
    for (String path :
        List.of(ACTIVITY, "/metrics", "/api/v1/stats", "/api/v1/state", "/api/v1/health")) {
      assertFalse(server.get(path).body().contains("alice"), path);
    }
    String text = command(site, "carts");
    assertTrue(
        text.matches("(?s)SERVICE .*\\Rcarts +2 .*\\Ra +serving +50% .*: no row for ….*"), text);
    text = command(site, "carts", "--busiest");
    assertTrue(text.contains("alice <b>") && !text.contains("\u001b"), text);
    text = command(site, "carts", "--key=carol");
    assertTrue(text.matches("(?s)owner +" + loadedOn.get("carol") + "\\Ractive +yes.*"), text);
    assertTrue(command(site, "--member=b").matches("(?s).*carts +serving +50%.*"));
    assertTrue(command(site, "carts2").contains("no keyed service, singleton or job named carts2"));
  }

  @Test
  void aServiceStaysListedWhileItIsCalledAndMembersAreAskedOnlyOnDemand() throws Exception {
    peers.group("a", "caller", "viewer");
    Registration server = serve("a");
    List<String> asked = recordCalls("viewer");
    Site site = Site.on(peers.vertx(), "viewer");
    await(peers.client("caller").keyed("carts").request(ALICE, ""));
    Waiting.until(
        peers.vertx(),
        45,
        () -> site.getting("/api/v1/services"),
        now -> now.body().contains("carts"));
    assertEquals(200, site.get("/api/v1/members/a/services").status());
    assertEquals(List.of(), asked);

    awaitActivity(site, has("/keyed/items/0/calls/requests", 1));
    assertEquals(Set.of("a", "caller", "viewer"), Set.copyOf(asked));
    await(server.close());
    DeliveryOptions brief = new DeliveryOptions().setSendTimeout(100);
    assertThrows(
        ReplyException.class,
        () -> await(peers.client("caller").keyed("carts").request(ALICE, "", brief)));
    JsonObject json =
        awaitActivity(
            site,
            has("/keyed/items/0/calls/errors/notRun", 1)
                .and(has("/keyed/items/0/members/total", 0)));
    assertEquals("request", at(json, "/keyed/items/0/lastError/kind"));
    assertFalse(json.encode().contains("alice"));
  }

  @Test
  void aServerThatDoesNotRespondStaysListedWithoutFigures() throws Exception {
    GossipVerticle viewer = peers.start("viewer");
    // A bare node lacks the endpoint.
    GossipNode old =
        LoopbackPeers.node(
            peers.vertx(),
            LoopbackPeers.quick("old").setSeeds(List.of("127.0.0.1:" + viewer.actualPort())),
            event -> {});
    await(old.start());
    JsonObject serving = new KeyedAnnouncement("carts", new Status("old", 1, 2), false, 7).toJson();
    await(old.state().setAll(Map.of("keyed.carts", Bytes.ofText(serving.encode()))));
    Site site = Site.on(peers.vertx(), "viewer");

    JsonObject json = awaitActivity(site, has("/keyed/total", 1));
    assertEquals(
        JsonObject.of("name", "old", "state", "serving", "share", 1.0, "activeKeys", 7),
        at(json, "/keyed/items/0/members/items/0"));
    assertEquals(JsonArray.of("old"), at(json, "/activity/silent/items"));
    JsonObject location = locate(site, "alice");
    assertEquals("old", location.getString("owner"));
    assertFalse(location.containsKey("active"));
    assertTrue(command(site).contains("no response from old"));
  }

  @Test
  void aSingletonShowsWhereItRunsAndWhyItMovedOrFailed() throws Exception {
    List<GossipVerticle> group = peers.group("a", "b", "c");
    Site site = Site.on(peers.vertx(), "c");
    await(
        peers
            .client("a")
            .singleton("job", () -> context -> Future.succeededFuture(), NotExclusive.singleton()));
    JsonObject first =
        awaitActivity(
            site, json -> at(json, "/singletons/items/0/instances/items/0/since") != null);
    assertEquals(null, at(first, "/singletons/items/0/lastMove"));
    await(
        peers
            .client("b")
            .singleton(
                "job",
                () -> context -> Future.failedFuture("no database"),
                NotExclusive.singleton()));
    await(
        peers
            .client("c")
            .singleton("job", () -> context -> Future.succeededFuture(), NotExclusive.singleton()));
    awaitActivity(site, has("/singletons/items/0/candidates", 3));
    JsonObject member = site.get("/api/v1/members/a/services").json();
    Schemas.assertValid("member-services", member);
    assertEquals(
        JsonObject.of("name", "job", "state", "running"), at(member, "/singletons/items/0"));

    long crashed = System.currentTimeMillis();
    await(LoopbackPeers.nodeOf(group.get(0)).close());
    JsonObject job =
        (JsonObject)
            at(
                awaitActivity(site, has("/singletons/items/0/lastMove/to", "c")),
                "/singletons/items/0");
    assertEquals("a was declared failed", at(job, "/lastMove/text"));
    assertTrue((Long) at(job, "/instances/items/0/since") >= crashed);
    assertEquals("b", at(job, "/lastError/member"));
    assertEquals("no database", at(job, "/lastError/text"));
    assertTrue(command(site).matches("(?s).*job +c +\\S+ +a was declared failed.*"));
  }

  @Test
  void keysRequireTheOperatorRoleAndStayOutOfTheAuditLog(@TempDir Path folder) throws Exception {
    peers.start("a");
    serve("a");
    Path users = Files.createFile(folder.resolve("users"));
    String reader = "Bearer " + ApiToken.add(users, "rea", "reader", 0, Clock.systemUTC());
    String operator = "Bearer " + ApiToken.add(users, "ope", "operator", 0, Clock.systemUTC());
    List<String> audit = new CopyOnWriteArrayList<>();
    Site site =
        new Site(
            peers.vertx(),
            new WebOptions()
                .setPort(0)
                .setAddress("a")
                .setReading("open")
                .setActions("on")
                .setUsers(users.toString()),
            audit::add);
    String keys = "/api/v1/services/keys?service=carts";
    String body = JsonObject.of("service", "carts", "key", "alice").encode();

    assertEquals(200, site.get(ACTIVITY).status());
    assertEquals(401, site.get(keys).status());
    assertEquals(401, site.postJson(LOCATE, body).status());
    assertEquals(403, site.get(keys, "authorization", reader).status());
    assertEquals(403, await(site.asking(LOCATE, body, "authorization", reader)).status());
    assertEquals(200, site.get(keys, "authorization", operator).status());
    assertEquals(200, await(site.asking(LOCATE, body, "authorization", operator)).status());
    Waiting.until(peers.vertx(), 20, () -> Future.succeededFuture(audit.size()), size -> size == 3);
    assertTrue(
        audit.stream().allMatch(line -> line.contains("action=services/locate about=- ")),
        audit.toString());
  }

  @Test
  void badInputIsNamed() throws Exception {
    peers.start("a");
    Site site = Site.on(peers.vertx(), "a");
    Map.of(
            "{\"service\":\"carts\"}",
            "key must be valid Unicode of 1 to 1024 bytes, was not a string",
            "{\"service\":\"carts\",\"key\":\"" + "x".repeat(1_025) + "\"}",
            "key must be valid Unicode of 1 to 1024 bytes, was 1025 bytes long",
            "{\"key\":\"k\"}",
            "service must be the name of a keyed service, was null",
            "{\"name\":\"carts\"}",
            "the fields must be service and key, but there is \"name\"",
            "{\"service\":\"carts\",\"key\":\"k\"}",
            "no member serves the keyed service carts")
        .forEach(
            (body, detail) ->
                assertEquals(detail, site.asking(LOCATE, body).await().json().getString("detail")));
    assertEquals(400, site.get("/api/v1/services?activity=yes").status());
    assertEquals(400, site.get("/api/v1/services/keys").status());
    assertEquals(404, site.get("/api/v1/members/nobody/services").status());
    assertTrue(command(site, "--busiest").contains("--busiest requires the NAME of a service"));
    assertEquals("no keyed services or singletons", command(site).strip());
  }
}
