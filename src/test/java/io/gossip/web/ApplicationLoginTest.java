package io.gossip.web;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import examples.DashboardLogin;
import io.gossip.Slow;
import io.gossip.config.Logged;
import io.gossip.harness.Poll;
import io.gossip.interop.LoopbackPorts;
import io.gossip.node.LoopbackPeers;
import io.gossip.web.auth.ApiToken;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.auth.authentication.UsernamePasswordCredentials;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.BasicAuthHandler;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who may do what in a dashboard that the application's login opens. */
@Slow
class ApplicationLoginTest {
  private static final List<String> ROLES = List.of("reader", "operator", "admin");
  private static final String API = "/jwt/api/v1/";
  private static final String AUTHORIZATION = "authorization";

  private record Endpoint(HttpMethod method, String path) {
    /** The position in {@link #ROLES} that the manual requires, or -1 for none. */
    int leastRole() {
      String name = path.replaceFirst("^/api(/v1)?/", "");
      if (name.matches("/health.*|session|login|logout")) {
        return -1;
      }
      if (name.matches("keys.*|force-leave|recover|snapshot|decommission")) {
        return 2;
      }
      boolean acts = method.equals(HttpMethod.POST) && !name.equals("film/explain");
      return acts || Set.of("audit", "history/audited", "services/keys").contains(name) ? 1 : 0;
    }
  }

  private LoginApplication application;
  private Site site;

  private void start(@Nullable WebOptions web) throws Exception {
    application = new LoginApplication(LoopbackPeers.options("a"), web, -1);
    site = application.site;
  }

  @AfterEach
  void close() throws Exception {
    application.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"reader", "operator", "admin", "guest", "failing"})
  void everyRouteRequiresItsRoleWithAFormLoginAndAJwt(String user) throws Exception {
    start(null);
    String cookie = application.cookie(user);
    for (Endpoint endpoint : endpoints()) {
      List<Integer> statuses =
          List.of(
              status("/form", endpoint, "cookie", cookie),
              status("/jwt", endpoint, AUTHORIZATION, application.bearer(user)));
      if (ROLES.indexOf(user) < endpoint.leastRole()) {
        assertThat(statuses).as("%s", endpoint).containsOnly(403);
      } else {
        assertThat(statuses).as("%s", endpoint).doesNotContain(302, 401, 403, 500);
      }
    }
  }

  @Test
  void anAnonymousClientIsRefusedEvenWithoutAnAuthenticationHandler() throws Exception {
    start(null);
    for (Endpoint endpoint : endpoints()) {
      assertThat(status("/form", endpoint, "x", "")).as("%s", endpoint).isEqualTo(302);
      assertThat(status("/jwt", endpoint, "x", "")).as("%s", endpoint).isEqualTo(401);
      assertThat(status("/unguarded", endpoint, "x", "") == 403)
          .as("%s", endpoint)
          .isEqualTo(endpoint.leastRole() >= 0);
    }
    assertThat(site.get("/unguarded/health").json().fieldNames()).containsExactly("status");
    Site.Answer session = site.get("/unguarded/api/v1/session");
    assertThat(session.json().getMap())
        .containsEntry("mayRead", false)
        .doesNotContainKey("tokenFile");
    assertThat(session.headers().get("x-gossip-member")).isNull();
  }

  @Test
  void mountsDoNotAcceptEachOthersCredentials(@TempDir Path folder) throws Exception {
    Path users = folder.resolve("users");
    String apiToken = ApiToken.add(users, "script", "admin", 0, Clock.systemUTC());
    start(new WebOptions().setPort(0).setUsers(users.toString()));
    String owner = application.dashboard.ownerToken().orElseThrow();
    String readerCookie =
        site
            .get("/token/api/v1/session", "x-gossip-token", owner)
            .headers()
            .getAll("set-cookie")
            .stream()
            .filter(cookie -> cookie.startsWith("gossip-reader"))
            .findAny()
            .orElseThrow()
            .replaceFirst(";.*", "");
    for (String[] header :
        List.of(
            new String[] {"x-gossip-token", owner},
            new String[] {AUTHORIZATION, "Bearer " + apiToken},
            new String[] {"cookie", readerCookie})) {
      assertThat(site.get("/token/api/v1/members", header).status()).isEqualTo(200);
      assertThat(site.get("/unguarded/api/v1/members", header).status()).isEqualTo(403);
    }
    String admin = application.cookie("admin");
    assertThat(site.get("/form/api/v1/session", "cookie", admin).headers().getAll("set-cookie"))
        .noneMatch(cookie -> cookie.startsWith("gossip"));
    for (Endpoint endpoint : endpoints()) {
      if (endpoint.leastRole() >= 0) {
        assertThat(status("/token", endpoint, "cookie", admin)).as("%s", endpoint).isEqualTo(401);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"off", "token"})
  void optionsForAnOpenPortDoNotOpenAMount(String actions) throws Exception {
    start(new WebOptions().setPort(0).setReading("open").setActions(actions));
    assertThat(site.get("/unguarded/api/v1/members").status()).isEqualTo(403);
    assertThat(read("members")).contains("alive");
    assertThat(sendEvent("admin")).isEqualTo(actions.equals("off") ? 403 : 200);
  }

  @Test
  void theManualsExampleWorksBehindBasicAuthentication() throws Exception {
    start(null);
    Vertx vertx = application.vertx;
    Router router = Router.router(vertx);
    DashboardLogin.mount(vertx, router, BasicAuthHandler.create(LoginApplication.PASSWORDS))
        .await(30, SECONDS);
    int port =
        vertx
            .createHttpServer()
            .requestHandler(router)
            .listen(0, "127.0.0.1")
            .await(30, SECONDS)
            .actualPort();
    Site mounted = new Site(vertx, "", port, new HttpClientOptions());
    for (var expected : Map.of("admin", "admin", "support", "reader").entrySet()) {
      String user = expected.getKey();
      String login =
          new UsernamePasswordCredentials(user, LoginApplication.PASSWORD).toHttpAuthorization();
      assertThat(mounted.get("/gossip/api/v1/session", AUTHORIZATION, login).json().getMap())
          .containsEntry("user", user)
          .containsEntry("role", expected.getValue());
    }
  }

  @Test
  void otherSitesCannotAct() throws Exception {
    start(null);
    String other = "https://other.example";
    assertThat(sendEvent("admin", "origin", other)).isEqualTo(403);
    assertThat(sendEvent("admin", "origin", "null")).isEqualTo(403);
    assertThat(sendEvent("admin", "origin", other, "x-forwarded-host", "other.example"))
        .isEqualTo(403);
    assertThat(sendEvent("admin", "sec-fetch-site", "same-site")).isEqualTo(403);
    assertThat(
            site.post(
                    API + "leave",
                    "{}",
                    AUTHORIZATION,
                    application.bearer("admin"),
                    "content-type",
                    "text/plain")
                .status())
        .isEqualTo(415);
    assertThat(sendEvent("admin", "origin", "http://127.0.0.1:" + application.port()))
        .isEqualTo(200);
    assertThat(
            sendEvent("admin", "origin", "https://shop.example", "sec-fetch-site", "same-origin"))
        .as("behind a proxy that replaces the Host header")
        .isEqualTo(200);
  }

  @Test
  void theAuditNamesTheUser() throws Exception {
    start(null);
    for (String user : List.of("operator", "reader", "guest")) {
      sendEvent(user);
    }
    new Poll(Duration.ofSeconds(20), 50).untilEqual("the audit entries", 3, () -> audit().size());
    assertThat(audit())
        .containsExactlyInAnyOrder("operator done", "reader refused", "guest refused");
  }

  @Test
  void aFailingFunctionIsReportedInTheLogAndInHealth() throws Exception {
    int port = LoopbackPorts.next();
    start(new WebOptions().setPort(port));
    String failed = "role function failed";
    String log =
        Logged.during(
            () -> {
              for (int i = 0; i < 3; i++) {
                Site.Answer refusal =
                    site.asking(API + "leave", "{}", AUTHORIZATION, application.bearer("failing"))
                        .await();
                assertThat(refusal.body()).contains(failed).doesNotContain("No enum constant");
              }
            });
    assertThat(log).containsOnlyOnce("No enum constant");
    Site ownPort = new Site(application.vertx, "", port, new HttpClientOptions());
    assertThat(
            ownPort.awaitBody(
                application.vertx, "/metrics", body -> body.contains("dashboard-role")))
        .contains("gossip_cluster_findings{code=\"dashboard-role\",severity=\"warning\"} 1");
    assertThat(read("health")).contains(failed);
    assertThat(ownPort.get("/health/ready").status()).isEqualTo(200);
  }

  private List<String> audit() throws Exception {
    return new JsonObject(read("audit"))
        .getJsonArray("entries").stream()
            .map(JsonObject.class::cast)
            .map(entry -> entry.getString("user") + " " + entry.getString("outcome"))
            .toList();
  }

  private String read(String path) throws Exception {
    return site.get(API + path, AUTHORIZATION, application.bearer("admin")).body();
  }

  private int sendEvent(String user, String... headers) throws Exception {
    List<String> all = new ArrayList<>(List.of(headers));
    all.addAll(List.of(AUTHORIZATION, application.bearer(user)));
    return site.asking(API + "event", "{\"name\":\"deploy\"}", all.toArray(String[]::new))
        .await(30, SECONDS)
        .status();
  }

  /** The body is invalid, so that a permitted action changes nothing. */
  private int status(String mount, Endpoint endpoint, String header, String value)
      throws Exception {
    String body = endpoint.method.equals(HttpMethod.POST) ? "[" : null;
    return site.ask(
            endpoint.method,
            mount + endpoint.path,
            body,
            header,
            value,
            "content-type",
            "application/json")
        .status();
  }

  /** {@link OpenApiTest} ensures that the description lists every route. */
  private static List<Endpoint> endpoints() throws Exception {
    JsonObject paths = OpenApi.load().getJsonObject("paths");
    List<Endpoint> endpoints = new ArrayList<>();
    for (String template : paths.fieldNames()) {
      HttpMethod method =
          paths.getJsonObject(template).containsKey("post") ? HttpMethod.POST : HttpMethod.GET;
      assertThat(paths.getJsonObject(template).fieldNames()).as(template).hasSize(1);
      String path = template.replace("{op}", "use").replace("{name}", "a");
      endpoints.add(new Endpoint(method, path));
      endpoints.add(new Endpoint(method, path.replace("/v1", "")));
    }
    assertThat(endpoints).contains(new Endpoint(HttpMethod.POST, "/api/leave"));
    return endpoints;
  }
}
