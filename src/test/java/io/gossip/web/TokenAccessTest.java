package io.gossip.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Slow;
import io.gossip.cli.common.AgentApi;
import io.gossip.member.MemberState;
import io.gossip.web.auth.ApiToken;
import io.gossip.web.auth.PasswordHash;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Route;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Every client in these tests is local, like those of a proxy that adds no headers. */
class TokenAccessTest {
  private static final String API = "/gossip/api/v1/";

  private final Vertx vertx = Vertx.vertx();
  private final HostApplication application = new HostApplication(vertx);
  private final WebOptions options = new WebOptions().setPort(0);
  private final FakePeer peer =
      new FakePeer(vertx, "gossip", "r").with(FakePeer.member("a", 1, MemberState.ALIVE, 9));

  @AfterEach
  void close() throws Exception {
    vertx.close().await(30, SECONDS);
  }

  @Test
  void everyActionNeedsTheTokenEvenIfReadingIsOpen() throws Exception {
    Site site = new Site(vertx, options.setReading("open")).anonymous();
    List<String> actions =
        site.routes().stream()
            .filter(route -> route.methods() != null && route.methods().contains(HttpMethod.POST))
            .map(Route::getPath)
            .filter(path -> !path.matches(".*/(login|logout|film/explain)"))
            .toList();
    assertThat(actions).contains("/api/leave");
    for (String path : actions) {
      assertThat(post(site, path)).as(path).isEqualTo(401);
    }
    for (String path : List.of("keys", "audit", "history/audited")) {
      assertThat(site.get("/api/v1/" + path).status()).as(path).isEqualTo(401);
    }
    assertThat(post(site, "/api/leave", "authorization", "Bearer wrong")).isEqualTo(401);
    assertThat(peer.commands()).isEmpty();
    assertThat(site.get("/metrics").status()).isEqualTo(200);
    assertThat(
            post(
                site,
                "/api/leave",
                site.asOwner("x-real-ip", "192.0.2.1", "origin", "https://shop.example")))
        .isEqualTo(200);
  }

  @Test
  void aMountedDashboardRevealsOnlyItsHealthStatus() throws Exception {
    Site site = mount();
    for (String path :
        List.of("api/v1/state", "api/members", "api//v1/events", "metrics", "metrics/")) {
      assertThat(site.get("/gossip/" + path).status()).as(path).isEqualTo(401);
    }
    assertThat(site.get("/gossip/health/live").status()).isEqualTo(200);
    assertThat(site.get("/gossip/health").json().fieldNames()).containsExactly("status");
  }

  /** The options of a member's own port also apply to the application's public one. */
  @ParameterizedTest
  @CsvSource({"token,token", "open,token", "open,off"})
  void noOptionOpensAMountedDashboard(String reading, String actions) throws Exception {
    options.setReading(reading).setActions(actions);
    Site site = mount();
    assertThat(site.get("/gossip/metrics").status()).isEqualTo(401);
    assertThat(site.get(API + "members").status()).isEqualTo(401);
  }

  @ParameterizedTest
  @CsvSource({"off,token,403", "on,token,401", "on,login,401"})
  void theOwnerOnlyReadsUnlessActionsIsToken(
      String actions, String reading, int refusal, @TempDir Path folder) throws Exception {
    Path users = folder.resolve("users");
    String admin = ApiToken.add(users, "ci", "admin", 0, Clock.systemUTC());
    options.setActions(actions).setReading(reading).setUsers(users.toString());
    Site site = new Site(vertx, options);
    assertThat(site.get("/api/v1/members").status()).isEqualTo(401);
    assertThat(site.withToken(admin).get("/api/v1/members").status()).isEqualTo(200);
    AgentApi api = CommandLine.populateCommand(new AgentApi(), "--web", site.verticle.url());
    assertThat(api.get("members", Map.of()).getJsonArray("members")).hasSize(1);
    assertThat(post(site, "/api/v1/leave", site.asOwner())).isEqualTo(refusal);
    assertThat(site.get("/api/v1/keys", site.asOwner()).status()).isEqualTo(refusal);
    assertThat(site.get("/api/v1/audit", site.asOwner()).status()).isEqualTo(401);
    assertThat(peer.commands()).isEmpty();
  }

  /** The browser of a user who has followed the link sends both. */
  @Test
  @Slow
  void theOwnerTokenDoesNotHideALogin(@TempDir Path folder) throws Exception {
    String line = "ada:" + PasswordHash.of("secret", 10_000);
    options.setActions("on").setUsers(Files.writeString(folder.resolve("users"), line).toString());
    Site site = new Site(vertx, options);
    String issued =
        site.postJson("/api/v1/login", "{\"user\":\"ada\",\"password\":\"secret\"}")
            .headers()
            .get("set-cookie");
    String cookie = issued.substring(0, issued.indexOf(';'));
    assertThat(post(site, "/api/v1/leave", site.asOwner("cookie", cookie))).isEqualTo(200);
  }

  @Test
  void theOwnersCookiePermitsOnlyReading() throws Exception {
    Site site = mount();
    assertThat(site.get(API + "session").headers().get("set-cookie")).isNull();
    String token = application.dashboard().ownerToken().orElseThrow();
    String issued =
        site.get(API + "session", "authorization", "Bearer " + token).headers().get("set-cookie");
    assertThat(issued)
        .containsIgnoringCase("HttpOnly")
        .contains("SameSite=Strict")
        .doesNotContain(token);
    String cookie = issued.substring(0, issued.indexOf(';'));
    assertThat(site.get(API + "members", "cookie", cookie).status()).isEqualTo(200);
    assertThat(site.get(API + "members", "cookie", cookie + "0").status()).isEqualTo(401);
    assertThat(site.get(API + "keys", "cookie", cookie).status()).isEqualTo(401);
    assertThat(post(site, API + "leave", "cookie", cookie)).isEqualTo(401);
  }

  @Test
  @Slow
  void usersKeepTheirRolesBesideTheOwner(@TempDir Path folder) throws Exception {
    String line = "ada:" + PasswordHash.of("secret", 10_000) + ":operator";
    options.setUsers(Files.writeString(folder.resolve("users"), line).toString());
    Site site = mount();
    String ada = "Basic " + Base64.getEncoder().encodeToString("ada:secret".getBytes(UTF_8));
    assertThat(site.get(API + "members").status()).isEqualTo(401);
    assertThat(site.get("/gossip/metrics", "authorization", ada).status()).isEqualTo(200);
    assertThat(site.get(API + "keys", "authorization", ada).status()).isEqualTo(403);
    assertThat(post(site, API + "leave", "authorization", ada, "origin", "https://other.example"))
        .isEqualTo(403);
    assertThat(post(site, API + "leave", "authorization", ada)).isEqualTo(200);
    commandLine().post("leave", new JsonObject());
    assertThat(peer.commands()).containsExactly("leave", "leave");
  }

  @Test
  void tokensWorkBesideThePasswordOfAProxy(@TempDir Path folder) throws Exception {
    Path users = folder.resolve("users");
    String reader = ApiToken.add(users, "prometheus", "reader", 0, Clock.systemUTC());
    options.setUsers(users.toString());
    Site site = mount();
    String owner = application.dashboard().ownerToken().orElseThrow();
    String proxy = "Basic " + Base64.getEncoder().encodeToString("proxy:secret".getBytes(UTF_8));
    for (var expected : Map.of(owner, 200, reader, 403, "wrong", 401).entrySet()) {
      assertThat(
              post(
                  site, API + "leave", "authorization", proxy, "X-Gossip-Token", expected.getKey()))
          .isEqualTo(expected.getValue());
    }
    assertThat(peer.commands()).containsExactly("leave");
  }

  @Test
  void commandsNeedNoSetup() throws Exception {
    mount();
    AgentApi api = commandLine();
    assertThat(api.get("members", Map.of()).getJsonArray("members")).hasSize(1);
    api.events("").close();
    api.post("leave", new JsonObject());
    assertThat(peer.commands()).containsExactly("leave");
    assertThat(api.text("/metrics")).contains("gossip_up 1").doesNotContain("outcome=\"refused\"");
  }

  private AgentApi commandLine() {
    return CommandLine.populateCommand(
        new AgentApi(), "--web", "http://127.0.0.1:" + application.port() + "/gossip");
  }

  private Site mount() throws Exception {
    return application.start(options, HttpVersion.HTTP_1_1, router -> {}).anonymous();
  }

  private static int post(Site site, String path, String... headers) throws Exception {
    return site.asking(path, "{}", headers).await(30, SECONDS).status();
  }
}
