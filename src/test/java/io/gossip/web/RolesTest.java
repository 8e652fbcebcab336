package io.gossip.web;

import static io.gossip.web.api.PeerRoutesTest.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.bus.Schemas;
import io.gossip.bus.internal.Addresses;
import io.gossip.node.Waiting;
import io.gossip.web.auth.ApiToken;
import io.gossip.web.auth.PasswordHash;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The permissions of each role, for users, API tokens and users that a proxy names. */
@Timeout(60)
@Slow
class RolesTest {
  private static final List<String> READS =
      List.of(
          "members",
          "events",
          "stats",
          "state",
          "samples",
          "film",
          "openapi.json",
          "rtts",
          "services",
          "cluster");

  private static final List<String> FOR_ADMINS =
      List.of("keys/install", "keys/use", "keys/remove", "force-leave", "recover");

  @TempDir private Path folder;
  private final Vertx vertx = Vertx.vertx();
  private FakePeer peer;
  private Path file;

  @BeforeEach
  void open() throws Exception {
    peer = new FakePeer(vertx, "roles", "r");
    file = folder.resolve("users");
    String hash = PasswordHash.of("secret", 10_000);
    Files.write(
        file,
        List.of(
            "old:" + hash,
            "rea:" + hash + ":reader",
            "ope:" + hash + ":operator",
            "sso:-:operator"));
  }

  @AfterEach
  void close() throws Exception {
    vertx.close().await(10, TimeUnit.SECONDS);
  }

  private WebOptions options() {
    return new WebOptions()
        .setPort(0)
        .setAddress("roles")
        .setActions("on")
        .setReading("login")
        .setUsers(file.toString());
  }

  private static String[] as(String name, String... more) {
    byte[] text = (name + ":secret").getBytes(StandardCharsets.UTF_8);
    return with("authorization", "Basic " + Base64.getEncoder().encodeToString(text), more);
  }

  private static String[] with(String header, String value, String... more) {
    List<String> all = new ArrayList<>(List.of(header, value, "content-type", "application/json"));
    all.addAll(Arrays.asList(more));
    return all.toArray(new String[0]);
  }

  private static JsonObject session(Site site, String... headers) throws Exception {
    JsonObject session = site.get("/api/v1/session", headers).json();
    Schemas.assertValid("session", session);
    return session;
  }

  @Test
  void nothingIsDisclosedBeforeARequiredLogin() throws Exception {
    Site site = new Site(vertx, options());
    for (String api : List.of("/api/v1/", "/api/")) {
      for (String read : READS) {
        assertProblem(401, "Login required.", site.get(api + read));
      }
    }
    assertEquals(401, site.get("/metrics").status());
    assertEquals(401, site.get("/api/v1/events", "accept", "text/event-stream").status());
    assertEquals(200, site.get("/").status(), "the page says who may come in");
    assertEquals("{\"status\":\"UP\"}", site.get("/health/live").body());
    JsonObject nobody = session(site);
    assertFalse(nobody.getBoolean("mayRead"));
    assertTrue(nobody.getBoolean("login"));
    assertEquals(200, site.get("/api/v1/members", as("rea")).status());
    assertEquals(200, site.get("/metrics", as("rea")).status());
    peer.stop();
    assertEquals("{\"status\":\"DOWN\"}", site.get("/health/ready").body(), "no reason is told");
  }

  @Test
  void eachRoleIsEnforcedAndRefusalsGiveTheReason() throws Exception {
    Site site = new Site(vertx, options());
    String reader = "This requires the operator role, but rea has the reader role.";
    assertProblem(403, reader, site.post("/api/v1/leave", "{}", as("rea")));
    assertEquals(200, site.post("/api/v1/leave", "{}", as("ope")).status());
    for (String action : FOR_ADMINS) {
      assertProblem(
          403,
          "This requires the admin role, but ope has the operator role.",
          site.post("/api/v1/" + action, "{}", as("ope")));
      assertEquals(200, site.post("/api/v1/" + action, "{}", as("old")).status(), action);
    }
    assertEquals(403, site.get("/api/v1/keys", as("ope")).status());
    assertEquals(200, site.get("/api/v1/keys", as("old")).status());
    assertEquals(reader, session(site, as("rea")).getString("reason"));
    JsonObject operator = session(site, as("ope"));
    assertEquals("operator", operator.getString("role"));
    assertTrue(operator.getBoolean("allowed"));
    assertFalse(operator.getBoolean("owner"));
    assertTrue(session(site, as("old")).getBoolean("owner"));
  }

  @Test
  void withActionsOffUsersCanStillLogInToRead() throws Exception {
    Site site = new Site(vertx, options().setActions("off"));
    assertEquals(401, site.get("/api/v1/members").status());
    String right = "{\"user\":\"rea\",\"password\":\"secret\"}";
    Site.Answer login = site.postJson("/api/v1/login", right);
    String cookie = login.headers().get("set-cookie").replaceFirst(";.*", "");
    assertEquals(200, site.get("/api/v1/members", "cookie", cookie).status());
    assertProblem(
        403, "Actions are disabled (option actions).", site.post("/api/v1/leave", "{}", as("old")));
    JsonObject session = session(site, "cookie", cookie);
    assertTrue(session.getBoolean("mayRead"));
    assertFalse(session.getBoolean("allowed"));
  }

  @Test
  void aTokenWorksUntilItIsRevokedOrExpires() throws Exception {
    String token = ApiToken.add(file, "ci", "operator", 0, Clock.systemUTC());
    Clock longAgo = Clock.offset(Clock.systemUTC(), Duration.ofDays(-31));
    String old = ApiToken.add(file, "past", "admin", 30, longAgo);
    Site site = new Site(vertx, options());
    String[] bearer = with("authorization", "Bearer " + token);
    assertEquals(200, site.post("/api/v1/leave", "{}", bearer).status());
    assertEquals(200, site.get("/api/v1/members", bearer).status());
    assertEquals(403, site.get("/api/v1/keys", bearer).status());
    String refused = "The token is invalid, revoked or expired.";
    assertProblem(401, refused, site.get("/api/v1/keys", "authorization", "Bearer " + old));
    assertProblem(401, refused, site.get("/api/v1/keys", "authorization", "Bearer " + token + "x"));
    String asPassword =
        Base64.getEncoder().encodeToString(("ci:" + token).getBytes(StandardCharsets.UTF_8));
    assertEquals(401, site.get("/api/v1/members", "authorization", "Basic " + asPassword).status());
    ApiToken.revoke(file, "ci");
    assertProblem(401, refused, site.get("/api/v1/members", bearer));
    assertEquals(List.of("leave"), peer.commands());
  }

  @Test
  void invalidLineLocksOutNobodyElseAndIsVisibleToMonitoring() throws Exception {
    Site site = new Site(vertx, options().setReading("open"));
    String valid = Files.readString(file);
    Files.writeString(file, valid + "rea:typo\n");
    assertEquals(200, site.post("/api/v1/leave", "{}", as("ope")).status());
    assertEquals(401, site.post("/api/v1/leave", "{}", as("rea")).status());
    awaitReadiness(site, body -> body.contains("line 5 is invalid"));
    assertTrue(site.get("/metrics").body().contains("gossip_cluster_findings{code=\"web\""));
    Files.delete(file);
    awaitReadiness(site, body -> body.contains("Logins and API tokens are unavailable"));
    Files.writeString(file, valid);
    awaitReadiness(site, body -> !body.contains("users"));
  }

  private void awaitReadiness(Site site, Predicate<String> expected) throws Exception {
    Waiting.until(
        vertx, 20, () -> site.getting("/health/ready"), answer -> expected.test(answer.body()));
  }

  @Test
  void revokingOneReaderEndsOnlyItsStream() throws Exception {
    String token = ApiToken.add(file, "tmp", "reader", 0, Clock.systemUTC());
    Site site = new Site(vertx, options());
    LiveStream revoked = site.stream("/api/v1/events", "authorization", "Bearer " + token);
    LiveStream other = site.stream("/api/v1/events", as("rea"));
    Future<Void> ended = revoked.response().end();
    ApiToken.revoke(file, "tmp");
    ended.await(20, TimeUnit.SECONDS);
    LiveStream later = site.stream("/api/v1/events", as("ope"));
    vertx.eventBus().publish(new Addresses("roles").foreign(), new JsonObject().put("count", 1));
    assertEquals(1, other.next("foreign").data().getInteger("count"));
    assertEquals(1, later.next("foreign").data().getInteger("count"));
  }

  @Test
  void onlyATrustedProxyCanNameTheUser() throws Exception {
    WebOptions sso = options().setUserHeader("X-User").setTrustedProxies(List.of("127.0.0.1"));
    Site site = new Site(vertx, sso);
    assertEquals(200, site.post("/api/v1/leave", "{}", with("x-user", "sso")).status());
    assertEquals(200, site.get("/api/v1/members", "x-user", "guest").status());
    assertProblem(
        403,
        "This requires the operator role, but guest has the reader role.",
        site.post("/api/v1/leave", "{}", with("x-user", "guest")));
    assertProblem(
        401,
        "The proxy must send X-User exactly once, with a user name that contains no colon.",
        site.get("/api/v1/members", "x-user", "a:b"));
    JsonObject session = session(site, "x-user", "sso");
    assertEquals("sso", session.getString("user"));
    assertFalse(session.getBoolean("login"), "no log-out is offered");
    Site other = new Site(vertx, sso.setTrustedProxies(List.of("192.0.2.0/24")));
    assertEquals(401, other.get("/api/v1/members", "x-user", "old").status());
    assertEquals(401, other.post("/api/v1/leave", "{}", with("x-user", "old")).status());
  }

  @Test
  void aStaleOwnerTokenDoesNotInvalidateASession() throws Exception {
    Site site = new Site(vertx, options());
    String right = "{\"user\":\"old\",\"password\":\"secret\"}";
    Site.Answer login = site.postJson("/api/v1/login", right);
    String cookie = login.headers().get("set-cookie").replaceFirst(";.*", "");
    String[] both = with("authorization", "Bearer " + "x".repeat(43), "cookie", cookie);
    assertEquals(200, site.post("/api/v1/leave", "{}", both).status());
  }

  @Test
  void onlyAllowedHostNamesAreServed() throws Exception {
    Site local =
        new Site(
            vertx,
            new WebOptions()
                .setPort(0)
                .setAddress("roles")
                .setAllowedHosts(List.of("gossip.example")));
    assertEquals(200, local.get("/api/v1/members", "host", "gossip.example:8443").status());
    assertEquals(200, local.get("/api/v1/members").status());
    assertProblem(
        421,
        "Host must be localhost, a loopback address or a name in the web option allowedHosts, was evil.example",
        local.get("/api/v1/members", "host", "evil.example"));
    assertEquals(
        421, local.get("/api/v1/members", "x-forwarded-host", "evil.example:8080").status());
    assertEquals(421, local.get("/api/v1/members", "host", "10.9.9.1").status());
    Site everywhere =
        new Site(
            vertx,
            new WebOptions()
                .setHost("0.0.0.0")
                .setPort(0)
                .setAddress("roles")
                .setAllowedHosts(List.of("gossip.example")));
    // Health checks and metrics name members and addresses too.
    for (String path : List.of("/api/v1/members", "/health/ready", "/metrics")) {
      assertProblem(
          421,
          "Host must be localhost, an IP address or a name in the web option allowedHosts, was evil.example",
          everywhere.get(path, "host", "evil.example"));
    }
    assertEquals(200, everywhere.get("/api/v1/members", "host", "10.9.9.1:80").status());
    assertEquals(200, everywhere.get("/api/v1/members", "host", "[2001:db8::1]:80").status());
  }

  @Test
  void conflictingOptionsAreNamedAtTheStart() {
    assertRefused(
        "userHeader requires trustedProxies; otherwise any client could send that header",
        options().setUserHeader("X-User"));
    assertRefused(
        "users must be the path of a users file when reading is login, was null",
        options().setActions("off").setUsers(null));
  }

  private void assertRefused(String message, WebOptions options) {
    Exception refused = assertThrows(Exception.class, () -> new Site(vertx, options));
    assertEquals(message, refused.getMessage());
  }
}
