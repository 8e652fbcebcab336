package io.gossip.web;

import static io.gossip.web.api.PeerRoutesTest.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.bus.Schemas;
import io.gossip.bus.internal.AuditEntry;
import io.gossip.bus.internal.Film;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.monitoring.health.History;
import io.gossip.storage.StorageOptions;
import io.gossip.storage.StorageVerticle;
import io.gossip.web.auth.PasswordHash;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Route;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Audit entries are stored, and served to users who may run actions. */
@Timeout(60)
class AuditTrailTest {
  private static final String JSON = "application/json";
  private static final String KEY = "cXTRk0y1mZC2n7h8yq0b1Q==";

  @TempDir private Path folder;
  private final Vertx vertx = Vertx.vertx();
  private final FakePeer peer = new FakePeer(vertx, "trail", "r");

  @AfterEach
  void close() throws Exception {
    peer.stop(); // the store waits for the last event of a running peer
    vertx.close().await(20, TimeUnit.SECONDS);
  }

  private static WebOptions options() {
    return new WebOptions().setPort(0).setAddress("trail");
  }

  private static List<String> told(Site.Answer answer) {
    assertEquals(200, answer.status(), answer.body());
    Schemas.assertValid("audit-list", answer.json());
    return answer.json().getJsonArray("entries").stream()
        .map(JsonObject.class::cast)
        .map(
            entry ->
                String.join(
                    " ",
                    entry.getString("user", "-"),
                    entry.getString("action"),
                    entry.getString("about", "-"),
                    entry.getString("outcome")))
        .toList();
  }

  @Test
  void withAStoreEntriesSurviveARestartAndAppearBesideTheirEffects() throws Exception {
    Path file = folder.resolve("gossip.db");
    StorageOptions kept =
        new StorageOptions().setAddress("trail").setFile(file.toString()).setBatchMillis(1);
    String store = vertx.deployVerticle(new StorageVerticle(kept)).await(20, TimeUnit.SECONDS);
    Site site = new Site(vertx, options()).following();
    String[] owner = site.asOwner("content-type", JSON);
    site.post("/api/v1/force-leave", "{\"name\":\"b\"}", owner);
    peer.happens(
        MemberEventType.LEAVE, FakePeer.member("b", 2, MemberState.LEFT, 0), "as owner said");
    site.heard(1);
    site.post("/api/v1/keys/install", "{\"key\":\"" + KEY + "\"}", owner);
    site.anonymous()
        .post("/api/v1/leave", "{}", "content-type", JSON, "origin", "https://evil.example");
    List<String> all =
        List.of(
            "owner force-leave b done",
            "owner keys/install sha256:e2ca30e0 done",
            "- leave - refused");
    assertEquals(all, told(site.get("/api/v1/audit")));
    peer.stop();
    vertx.undeploy(store).await(20, TimeUnit.SECONDS);
    assertFalse(Files.readString(file, StandardCharsets.ISO_8859_1).contains(KEY));
    vertx.deployVerticle(new StorageVerticle(kept)).await(20, TimeUnit.SECONDS);
    assertEquals(all, told(site.get("/api/v1/audit")));
    long now = System.currentTimeMillis();
    assertEquals(List.of(), told(site.get("/api/v1/audit?from=" + (now + 1))));
    assertProblem(
        400, "from must be epoch milliseconds, was \"x\"", site.get("/api/v1/audit?from=x"));
  }

  @Test
  void theDashboardHasASentenceForEachAction() throws Exception {
    Site site = new Site(vertx, options());
    Set<String> missing = new TreeSet<>();
    for (Route route : site.routes()) {
      String path = String.valueOf(route.getPath());
      if (path.matches("/api/v1/.+") && route.methods().contains(HttpMethod.POST)) {
        String action = path.substring("/api/v1/".length());
        for (String operation : List.of("list", "install", "use", "remove")) {
          missing.add(action.replace(":op", operation));
        }
      }
    }
    assertTrue(missing.size() > 15, missing.toString());
    missing.remove(ExplainRoute.NAME); // It only reads, so it is not audited.
    assertTrue(sentence("unknown").contains("called unknown"), sentence("unknown"));
    missing.removeIf(action -> !sentence(action).contains("called " + action));
    assertEquals(Set.of(), missing);
  }

  private static String sentence(String action) {
    Film film = new Film("me", 1, 3, "run", 0, List.of(), List.of(), false);
    AuditEntry entry = new AuditEntry(2, "local", "::1", "", action, "", "done", 200);
    return History.of(film, List.of(), List.of(entry)).toJson().encode();
  }

  @Test
  void withoutAStoreTheLatestEntriesAreServed() throws Exception {
    Site site = new Site(vertx, options());
    site.postJson("/api/v1/tags", "{\"tags\":{\"role\":\"secret\"}}");
    assertEquals(List.of("owner tags - done"), told(site.get("/api/v1/audit")));
    site.postJson("/api/v1/login", "{}");
    String metrics = site.get("/metrics").body();
    assertTrue(metrics.contains("\ngossip_actions_total{outcome=\"done\"} 1.0\n"), metrics);
    assertTrue(metrics.contains("\ngossip_logins_total{outcome=\"failed\"} 1.0\n"), metrics);
  }

  @Test
  @Slow
  void userNamesAreShownOnlyToThoseWhoMayRunActions() throws Exception {
    Path users = folder.resolve("users");
    String hash = PasswordHash.of("secret", 10_000);
    Files.write(users, List.of("ope:" + hash + ":operator", "rea:" + hash + ":reader"));
    Site site =
        new Site(vertx, options().setReading("open").setActions("on").setUsers(users.toString()));
    assertEquals(200, site.get("/api/v1/members").status(), "all may look");
    assertProblem(401, "Actions require a login.", site.get("/api/v1/audit"));
    assertProblem(
        403,
        "This requires the operator role, but rea has the reader role.",
        site.get("/api/v1/audit", "authorization", basic("rea")));
    site.post("/api/v1/leave", "{}", "content-type", JSON, "authorization", basic("rea"));
    assertEquals(
        List.of("rea leave - refused"),
        told(site.get("/api/v1/audit", "authorization", basic("ope"))));
  }

  private static String basic(String name) {
    byte[] text = (name + ":secret").getBytes(StandardCharsets.UTF_8);
    return "Basic " + Base64.getEncoder().encodeToString(text);
  }
}
