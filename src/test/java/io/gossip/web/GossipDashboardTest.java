package io.gossip.web;

import static io.vertx.core.http.HttpVersion.HTTP_1_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.OnOldestVertx;
import io.gossip.Slow;
import io.gossip.cli.Console;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.web.auth.PasswordHash;
import io.gossip.web.http.BodyWriter;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.AllowForwardHeaders;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
@OnOldestVertx
@Slow
class GossipDashboardTest {
  private static final String API = "/gossip/api/v1/";

  @TempDir private Path folder;
  private final Vertx vertx = Vertx.vertx();
  private final HostApplication application = new HostApplication(vertx);
  private final FakePeer peer =
      new FakePeer(vertx, "gossip", "r").with(FakePeer.member("api-1", 1, MemberState.ALIVE, 9));

  @AfterEach
  void close() throws Exception {
    vertx.close().await(30, SECONDS);
  }

  private Site start(Consumer<Router> before) throws Exception {
    return application.start(new WebOptions(), HTTP_1_1, before);
  }

  private WebOptions withLogin() throws Exception {
    Path users =
        Files.writeString(
            folder.resolve("users"), "ada:" + PasswordHash.of("secret", 10_000) + ":operator\n");
    return new WebOptions().setActions("on").setReading("login").setUsers(users.toString());
  }

  private static int post(Site site, String action, String body, String... headers)
      throws Exception {
    return site.asking(API + action, body, headers).await(30, SECONDS).status();
  }

  /** Sends a request as written and returns the first status code. */
  private int raw(String... lines) throws Exception {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), application.port())) {
      socket.setSoTimeout(30_000);
      socket.getOutputStream().write((String.join("\r\n", lines) + "\r\n\r\n").getBytes(UTF_8));
      return Integer.parseInt(
          new String(socket.getInputStream().readNBytes(12), UTF_8).substring(9));
    }
  }

  @Test
  void leavesApplicationRoutesAlone() throws Exception {
    Site site = start(application::commonHandlers);
    for (String path : List.of("/", "/gossiping", "/api/v1/members", "/gossip/../metrics")) {
      Site.Answer answer = site.post(path, "x".repeat(500_000), "host", "shop.example");
      assertEquals("application", answer.body(), path);
      assertNull(answer.headers().get("content-security-policy"), path);
    }
  }

  @Test
  void servesEveryPartBelowNestedRouters() throws Exception {
    Router nested = Router.router(vertx);
    Site site = start(router -> router.route("/ops/:tenant/*").subRouter(nested));
    application.dashboard().mount(nested, "/a/cluster/");
    for (String base : List.of("/gossip", "/ops/eu/a/cluster")) {
      assertTrue(site.get(base + "/").type().startsWith("text/html"));
      assertTrue(site.get(base + "/page.js").body().length() > BodyWriter.SIZE);
      assertTrue(site.get(base + "/metrics").body().contains("gossip_up 1"));
      assertEquals("api-1", site.get(base + "/api/members/api-1").json().getString("name"));
      String location = site.get(base + "?page=map").headers().get("location");
      assertEquals(base + "/?page=map", URI.create(base).resolve(location).toString());
      assertEquals("docs/", site.get(base + "/docs").headers().get("location"));
      for (String document : List.of(base + "/api/v1/openapi.json", base + "/api/openapi.json")) {
        String server =
            site.get(document).json().getJsonArray("servers").getJsonObject(0).getString("url");
        assertEquals(base + "/", URI.create(document).resolve(server).toString());
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "HTTP_1_1,false,EVENT_LOOP",
    "HTTP_1_1,true,EVENT_LOOP",
    "HTTP_2,false,EVENT_LOOP",
    "HTTP_2,true,EVENT_LOOP",
    "HTTP_1_1,false,WORKER"
  })
  void guardsAndAuditsActions(HttpVersion version, boolean handlers, ThreadingModel model)
      throws Exception {
    application.deployment.setThreadingModel(model);
    Site site =
        application.start(
            new WebOptions(), version, handlers ? application::commonHandlers : router -> {});
    String owner = "Bearer " + application.dashboard().ownerToken().orElseThrow();
    assertEquals(200, post(site, "leave", "", "origin", "http://127.0.0.1:" + application.port()));
    assertEquals(401, post(site.anonymous(), "leave", "{}", "origin", "https://other.example"));
    assertEquals(415, site.post(API + "leave", "{}").status());
    assertEquals(413, post(site, "tags", " ".repeat(65_537)));
    assertEquals(413, post(site, "state/set", " ".repeat(1_000_000)));
    assertEquals(401, post(site.anonymous(), "force-leave", "{\"name\":\"b\"}"));
    assertEquals(200, post(site, "force-leave", "{\"name\":\"b\"}", "authorization", owner));
    assertEquals(List.of("leave", "force-leave"), peer.commands());
    assertEquals(400, site.get(API + "members/%ff").status());
    assertEquals(404, site.get(API + "missing").json().getInteger("status"));
    assertEquals("POST", site.get(API + "leave").headers().get("allow"));
    JsonArray audit = site.get(API + "audit").json().getJsonArray("entries");
    assertEquals(
        List.of(200, 401, 415, 413, 413, 401, 200),
        audit.stream().map(entry -> ((JsonObject) entry).getInteger("status")).toList());
    assertEquals("b", audit.getJsonObject(6).getString("about"));
  }

  @Test
  void instancesShareSessionsAndLoginLimits() throws Exception {
    Site site = application.start(withLogin(), HTTP_1_1, application::commonHandlers);
    assertEquals(1, application.dashboards.size());
    assertEquals(401, site.get(API + "members").status());
    assertEquals(401, site.get("/gossip/metrics").status());
    Site.Answer login = site.postJson(API + "login", "{\"user\":\"ada\",\"password\":\"secret\"}");
    String cookie = login.headers().get("set-cookie").split(";", 2)[0];
    for (int i = 0; i < 6; i++) {
      assertEquals(200, post(site, "leave", "{}", "cookie", cookie));
    }
    assertEquals(403, site.get(API + "keys", "cookie", cookie).status());
    assertEquals(200, post(site, "logout", "{}", "cookie", cookie));
    assertEquals(401, site.get(API + "members", "cookie", cookie).status());
    List<Integer> statuses = new ArrayList<>();
    for (int i = 0; i < 9; i++) {
      statuses.add(post(site, "login", "{\"user\":\"ada\",\"password\":\"wrong\"}"));
    }
    assertTrue(statuses.contains(429), statuses.toString());
  }

  @Test
  void neitherTheClientsAddressNorTheHostGrantsOrDeniesAccess() throws Exception {
    Site site = start(router -> router.allowForward(AllowForwardHeaders.ALL));
    String get = "GET " + API + "members HTTP/1.1";
    String owner = "Authorization: Bearer " + site.token();
    assertEquals(401, raw(get, "Host: localhost"));
    assertEquals(200, raw(get, "Host: shop.example", "X-Forwarded-For: 192.0.2.7", owner));
  }

  @Test
  void aForwardedHostDoesNotReplaceTheHostHeader() throws Exception {
    application.start(
        new WebOptions().setAllowedHosts(List.of("localhost")),
        HTTP_1_1,
        router -> router.allowForward(AllowForwardHeaders.ALL));
    String get = "GET " + API + "members HTTP/1.1";
    assertEquals(421, raw(get, "Host: other.example", "X-Forwarded-Host: localhost"));
  }

  /** Such a connection has neither an address nor a port. */
  @ParameterizedTest
  @CsvSource({"members,401", "session,200"})
  void answersOnADomainSocket(String resource, int status) throws Exception {
    Router router = Router.router(vertx);
    GossipDashboard.create(vertx, new WebOptions()).await(30, SECONDS).mount(router, "/gossip");
    SocketAddress socket = SocketAddress.domainSocketAddress(folder.resolve("s").toString());
    vertx.createHttpServer().requestHandler(router).listen(socket).await(30, SECONDS);
    HttpClientAgent client = vertx.createHttpClient();
    RequestOptions get =
        new RequestOptions()
            .setServer(socket)
            .setHost("localhost")
            .setPort(80)
            .setURI(API + resource);
    assertEquals(
        status,
        client.request(get).compose(request -> request.send()).await(30, SECONDS).statusCode());
    client.close().await(30, SECONDS);
  }

  @Test
  void allowForwardDoesNotMakeAClientATrustedProxy() throws Exception {
    WebOptions options =
        withLogin().setUserHeader("X-User").setTrustedProxies(List.of("192.0.2.7"));
    Site site =
        application.start(
            options, HTTP_1_1, router -> router.allowForward(AllowForwardHeaders.ALL));
    assertEquals(401, post(site, "leave", "{}", "x-user", "ada", "x-forwarded-for", "192.0.2.7"));
  }

  @Test
  void keepsApplicationHeadersAndEndHandlersButNotCors() throws Exception {
    CompletableFuture<Integer> ended = new CompletableFuture<>();
    Site site =
        start(
            router -> {
              application.commonHandlers(router);
              router
                  .route()
                  .handler(
                      rc -> {
                        rc.response().putHeader("x-request-id", "7");
                        rc.addEndHandler(done -> ended.complete(rc.response().getStatusCode()));
                        rc.next();
                      });
            });
    assertEquals(200, post(site, "leave", "{}"));
    assertEquals(200, ended.get(30, SECONDS));
    MultiMap headers = site.get(API + "members", "origin", "https://other.example").headers();
    assertEquals("7", headers.get("x-request-id"));
    assertEquals("nosniff", headers.get("x-content-type-options"));
    assertNull(headers.get("access-control-allow-origin"));
    assertEquals(
        "*",
        site.get("/", "origin", "https://other.example")
            .headers()
            .get("access-control-allow-origin"));
  }

  @Test
  void reportsABodyThatTheApplicationDiscarded() throws Exception {
    Site site =
        start(router -> router.route().handler(rc -> rc.request().endHandler(end -> rc.next())));
    assertEquals(200, site.get(API + "members").status());
    assertTrue(site.postJson(API + "leave", "{}").body().contains("Add a BodyHandler"));
    assertEquals(List.of(), peer.commands());
  }

  @Test
  void answersExpectContinue() throws Exception {
    start(router -> {});
    assertEquals(
        100,
        raw(
            "POST " + API + "leave HTTP/1.1",
            "Host: localhost",
            "Content-Length: 2",
            "Expect: 100-continue"));
  }

  @ParameterizedTest
  @CsvSource({"HTTP_1_1", "HTTP_2"})
  void streamsEventsUntilClosed(HttpVersion version) throws Exception {
    CompletableFuture<RoutingContext> first = new CompletableFuture<>();
    Site site =
        application.start(
            new WebOptions(),
            version,
            router ->
                router
                    .get(API + "events")
                    .handler(
                        rc -> {
                          first.complete(rc);
                          rc.next();
                        }));
    assertEquals(200, site.get(API + "members").status());
    List<LiveStream> streams = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      streams.add(site.stream(API + "events"));
      streams.get(i).next("now");
    }
    first.get().end().await(30, SECONDS); // As a TimeoutHandler does; the others must continue.
    streams.remove(0);
    peer.happens(MemberEventType.JOIN, FakePeer.member("api-2", 2, MemberState.ALIVE, 0), "news");
    for (LiveStream stream : streams) {
      assertEquals("api-2", stream.next().data().getJsonObject("member").getString("name"));
    }
    List<Future<Void>> ends = streams.stream().map(stream -> stream.response().end()).toList();
    application.dashboard().close().await(30, SECONDS);
    Future.all(ends).await(30, SECONDS);
    assertEquals("application", site.get(API + "members").body());
  }

  @Test
  void cliFindsTheOwnerTokenAndUndeployRemovesIt() throws Exception {
    Site site = start(application::commonHandlers);
    Console result =
        Console.run(
            "force-leave", "--web", "http://127.0.0.1:" + application.port() + "/gossip", "b");
    assertEquals(0, result.exit(), result.err());
    assertEquals(List.of("force-leave"), peer.commands());
    Path token = Path.of(site.anonymous().get(API + "session").json().getString("tokenFile"));
    assertTrue(Files.exists(token));
    site.close();
    assertFalse(Files.exists(token));
    assertEquals(Set.of(), vertx.deploymentIDs());
    application.dashboard().close().await(30, SECONDS);
  }

  @Test
  void cliAuthenticatesWithAnApiToken() throws Exception {
    WebOptions options = withLogin();
    Console added =
        Console.run("token", "add", "ci", "--role", "admin", "--users", options.getUsers());
    Path token = Files.writeString(folder.resolve("token"), added.out());
    application.start(options, HTTP_1_1, application::commonHandlers);
    Console result =
        Console.run(
            "force-leave",
            "--web",
            "http://127.0.0.1:" + application.port() + "/gossip/",
            "--token-file",
            token.toString(),
            "b");
    assertEquals(List.of("force-leave"), peer.commands(), result.err());
  }

  @ParameterizedTest
  @CsvSource({"tlsClientAuthorities,ca.pem", "actions,on"})
  void rejectsOptionsItCannotEnforce(String option, String value) {
    Future<?> created = GossipDashboard.create(vertx, new WebOptions(JsonObject.of(option, value)));
    String message =
        assertThrows(IllegalArgumentException.class, () -> created.await(30, SECONDS)).getMessage();
    assertTrue(message.contains(option), message);
  }

  @Test
  void rejectsPathsThatAreNotLiteralSubPaths() throws Exception {
    GossipDashboard dashboard = GossipDashboard.create(vertx, new WebOptions()).await(30, SECONDS);
    Router router = Router.router(vertx);
    for (String path : List.of("", "/", "gossip", "/gossip/*", "/:name", "/a/../b", "/a//b")) {
      assertThrows(IllegalArgumentException.class, () -> dashboard.mount(router, path), path);
    }
  }
}
