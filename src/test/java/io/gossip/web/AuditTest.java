package io.gossip.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.bus.FailureCode;
import io.gossip.bus.JoinResult;
import io.gossip.bus.KeysAnswer;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LocalBus;
import io.gossip.web.auth.ApiToken;
import io.gossip.web.auth.PasswordHash;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One line for each action, and never a secret. */
@Timeout(60)
class AuditTest {
  private static final String JSON = "application/json";
  private static final String KEY = "cXTRk0y1mZC2n7h8yq0b1Q==";
  private static final String FINGERPRINT = "sha256:e2ca30e0";

  @TempDir private Path folder;
  private final Vertx vertx = Vertx.vertx();
  private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

  private final FakePeer peer = new FakePeer(vertx, "gossip", "r");

  private Site site(WebOptions options) throws Exception {
    return new Site(vertx, options.setPort(0), lines::add);
  }

  @AfterEach
  void close() throws Exception {
    vertx.close().await(20, TimeUnit.SECONDS);
  }

  private void line(String expected) throws InterruptedException {
    assertEquals(expected, lines.poll(20, TimeUnit.SECONDS));
  }

  @Test
  void theStartOfMaintenanceDiffersFromItsEnd() throws Exception {
    Site site = site(new WebOptions());
    vertx.eventBus().localConsumer("gossip.away", request -> request.reply(new JsonObject()));
    site.postJson("/api/v1/away", "{\"durationMillis\":60000}");
    line("user=owner from=127.0.0.1 action=away about=60000 outcome=done status=200");
    site.postJson("/api/v1/away", "{\"durationMillis\":0}");
    line("user=owner from=127.0.0.1 action=away about=0 outcome=done status=200");
  }

  @Test
  void actionsAndRefusalsAreAuditedAndReadsAreNot() throws Exception {
    Site site = site(new WebOptions());
    site.get("/api/v1/members");
    site.post("/api/v1/nothing", "{}", "content-type", JSON);
    site.postJson("/api/v1/event", "{\"name\":\"deploy\",\"payload\":\"secret\"}");
    line("user=owner from=127.0.0.1 action=event about=deploy outcome=done status=200");
    site.anonymous()
        .post("/api/v1/leave", "{}", "content-type", JSON, "origin", "https://evil.example");
    line("user=- from=127.0.0.1 action=leave about=- outcome=refused status=401");
    site.post("/api/leave", "{}", "content-type", JSON, "host", "evil.example");
    line("user=- from=127.0.0.1 action=leave about=- outcome=refused status=421");
    site.anonymous().postJson("/api/v1/force-leave", "{\"name\":\"b\"}");
    line("user=- from=127.0.0.1 action=force-leave about=b outcome=refused status=401");
    site.post("/api/v1/force-leave", "{\"name\":\"b\"}", site.asOwner("content-type", JSON));
    line("user=owner from=127.0.0.1 action=force-leave about=b outcome=done status=200");
    assertTrue(lines.isEmpty(), lines.toString());
  }

  @Test
  void outcomeIsWhatTheClusterDidNotTheHttpStatus() throws Exception {
    Site site = site(new WebOptions());
    List<String> outcomes = List.of("failed", "partial", "done");
    for (int obeyed = 0; obeyed <= 2; obeyed++) {
      peer.answers("keys", new KeysAnswer(2, obeyed, Map.of(), Map.of()).toJson());
      site.post(
          "/api/v1/keys/remove", "{\"key\":\"" + KEY + "\"}", site.asOwner("content-type", JSON));
      line(
          "user=owner from=127.0.0.1 action=keys/remove about=%s outcome=%s status=200"
              .formatted(FINGERPRINT, outcomes.get(obeyed)));
    }
  }

  @Test
  void joinThatReachesNoAddressHasFailedAndATimeoutIsUnknown() throws Exception {
    Addresses addresses = new Addresses("other");
    LocalBus bus = new LocalBus(vertx);
    JoinResult none = JoinResult.of(List.of(new JoinResult.Result("b:1", "connection refused")));
    bus.serve(addresses.join(), body -> Future.succeededFuture(none.toJson()));
    bus.serve(addresses.leave(), body -> Future.failedFuture(FailureCode.NO_ANSWER.failure("")));
    Site site = site(new WebOptions().setAddress("other"));
    site.postJson("/api/v1/join", "{\"addresses\":[\"b:1\"]}");
    line("user=owner from=127.0.0.1 action=join about=b:1 outcome=failed status=200");
    site.postJson("/api/v1/leave", "{}");
    line("user=owner from=127.0.0.1 action=leave about=- outcome=unknown status=504");
  }

  @Test
  void refusalNamesItsTargetButNoValue() throws Exception {
    Path users = folder.resolve("users");
    String token = ApiToken.add(users, "ci", "reader", 0, Clock.systemUTC());
    Site site = site(new WebOptions().setActions("on").setUsers(users.toString()));
    String[] reader = {"content-type", JSON, "authorization", "Bearer " + token};
    String body = "{\"value\":\"" + "secret".repeat(5_000) + "\",\"key\":\"mode\"}";
    site.post("/api/v1/state/set", body, reader);
    line("user=ci from=127.0.0.1 action=state/set about=mode outcome=refused status=403");
    site.postJson("/api/v1/state/delete", "{\"key\":\"mode\"}");
    line("user=- from=127.0.0.1 action=state/delete about=mode outcome=refused status=401");
    site.post("/api/v1/state/set", "not JSON", reader);
    line("user=ci from=127.0.0.1 action=state/set about=- outcome=refused status=403");
  }

  @Test
  void auditsEverySpellingOfAPath() throws Exception {
    Site site = site(new WebOptions());
    for (String path : List.of("/api/v1//leave", "/api/v1/%6ceave", "/x/../api/v1/leave")) {
      assertEquals(200, site.postJson(path, "{}").status());
      line("user=owner from=127.0.0.1 action=leave about=- outcome=done status=200");
    }
  }

  @Test
  @Slow
  void aLoginNamesTheUserAndNeverTheTypedInput() throws Exception {
    Path users = folder.resolve("users");
    Files.writeString(users, "ada:" + PasswordHash.of("lovelace") + "\n");
    Site site = site(new WebOptions().setActions("on").setUsers(users.toString()));
    site.postJson("/api/v1/login", "{\"user\":\"lovelace\",\"password\":\"ada\"}");
    line("user=- from=127.0.0.1 action=login about=- outcome=refused status=401");
    String right = "{\"user\":\"ada\",\"password\":\"lovelace\"}";
    Site.Answer login =
        site.post("/api/v1/login", right, "content-type", JSON, "x-forwarded-for", "192.0.2.7");
    line("user=ada from=192.0.2.7 via=127.0.0.1 action=login about=- outcome=done status=200");
    String cookie = login.headers().get("set-cookie").replaceFirst(";.*", "");
    site.post("/api/v1/leave", "{}", "content-type", JSON, "cookie", cookie);
    line("user=ada from=127.0.0.1 action=leave about=- outcome=done status=200");
    site.post("/api/v1/logout", "{}", "content-type", JSON, "cookie", cookie);
    line("user=ada from=127.0.0.1 action=logout about=- outcome=done status=200");
  }

  @Test
  void aKeyIsNeverLoggedInAnyField() throws Exception {
    Site site = site(new WebOptions());
    String[] owner = site.asOwner("content-type", JSON);
    site.post("/api/v1/keys/install", "{\"key\":\"" + KEY + "\"}", owner);
    line(
        "user=owner from=127.0.0.1 action=keys/install about="
            + FINGERPRINT
            + " outcome=done status=200");
    site.get("/api/v1/keys", owner);
    line("user=owner from=127.0.0.1 action=keys about=- outcome=done status=200");
    site.post("/api/v1/keys/" + KEY, "{}", owner);
    assertTrue(!lines.poll(20, TimeUnit.SECONDS).contains("cXTR"));
    site.postJson("/api/v1/event", "{\"name\":\"" + KEY + "\"}");
    assertTrue(!lines.poll(20, TimeUnit.SECONDS).contains("cXTR"));
  }

  @Test
  void aClientCannotForgeALogLine() throws Exception {
    Site site = site(new WebOptions());
    site.postJson("/api/v1/event", "{\"name\":\"x\\nuser=ada \\\" outcome=done\\u2028\"}");
    line(
        "user=owner from=127.0.0.1 action=event about=\"x?user=ada ? outcome=done?\""
            + " outcome=done status=200");
  }
}
