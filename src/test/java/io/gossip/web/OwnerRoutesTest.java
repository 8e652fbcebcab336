package io.gossip.web;

import static io.gossip.web.api.PeerRoutesTest.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.Schemas;
import io.gossip.cli.Console;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Only the user who runs the peer may manage keys and remove members. Other local users may not,
 * and neither may remote clients behind a proxy that adds no headers.
 */
@Timeout(60)
class OwnerRoutesTest {
  private static final List<String> POSTS =
      List.of("keys/list", "keys/install", "keys/use", "keys/remove", "force-leave", "recover");

  private final Vertx vertx = Vertx.vertx();
  private FakePeer peer;
  private Site site;

  @BeforeEach
  void open() throws Exception {
    peer = new FakePeer(vertx, "owner", "r");
    site =
        new Site(vertx, new WebOptions().setPort(0).setAddress("owner").setReading("open"))
            .anonymous();
  }

  @AfterEach
  void close() throws Exception {
    vertx.close().await(10, TimeUnit.SECONDS);
  }

  private static Site.Answer refused(Site.Answer answer) {
    assertEquals(401, answer.status(), answer.body());
    String file = answer.json().getString("tokenFile");
    assertProblem(
        401,
        "This requires the owner token: send the token in " + file + " (Authorization: Bearer).",
        answer);
    assertEquals(
        "Bearer realm=\"gossip\", charset=\"UTF-8\"", answer.headers().get("www-authenticate"));
    return answer;
  }

  @Test
  void aLocalClientWithoutTheTokenIsRefused() throws Exception {
    for (String api : List.of("/api/v1/", "/api/")) {
      refused(site.get(api + "keys"));
      refused(site.get(api + "keys", "authorization", "Bearer AAAA"));
      for (String path : POSTS) {
        refused(site.postJson(api + path, "{\"name\":\"x\",\"key\":\"k\"}"));
      }
    }
    assertEquals(List.of(), peer.commands());
  }

  @Test
  void aClientWithTheTokenFromTheFileIsTheOwner() throws Exception {
    Path file = Path.of(site.get("/api/v1/keys").json().getString("tokenFile"));
    String token = "Bearer " + Files.readString(file).strip();
    assertEquals(200, site.get("/api/v1/keys", "authorization", token).status());
    for (String path : POSTS) {
      String json = "application/json";
      Site.Answer done =
          site.post("/api/v1/" + path, "{}", "content-type", json, "authorization", token);
      assertEquals(200, done.status(), path);
    }
    assertTrue(site.verticle.ownerUrl().startsWith(site.verticle.url() + "/#token="));
    site.close();
    assertFalse(Files.exists(file));
  }

  @Test
  void theTokenDoesNotBypassTheOtherRules() throws Exception {
    assertEquals(421, site.get("/api/v1/keys", site.asOwner("host", "other.example")).status());
    WebOptions off = new WebOptions().setPort(0).setAddress("owner").setActions("off");
    Site readOnly = new Site(vertx, off);
    assertEquals(403, readOnly.get("/api/v1/keys").status());
    assertEquals(401, readOnly.get("/api/v1/members", site.asOwner()).status());
  }

  @Test
  void clientsBehindAPlainProxyAreRefused() throws Exception {
    int proxy = plainProxy();
    HttpClient stranger = vertx.createHttpClient();
    for (String path : List.of("/api/v1/keys", "/api/v1/members")) {
      int status =
          stranger
              .request(io.vertx.core.http.HttpMethod.GET, proxy, "127.0.0.1", path)
              .compose(request -> request.putHeader("host", "gossip.example").send())
              .await(10, TimeUnit.SECONDS)
              .statusCode();
      assertEquals(path.endsWith("keys") ? 401 : 200, status, path);
    }
    assertEquals(List.of(), peer.commands());
  }

  /**
   * Forwards as nginx does with only {@code proxy_pass}: with its own Host, and no further header.
   */
  private int plainProxy() throws Exception {
    HttpClient upstream = vertx.createHttpClient();
    int port = site.verticle.actualPort();
    return vertx
        .createHttpServer()
        .requestHandler(asked -> forward(upstream, port, asked))
        .listen(0, "127.0.0.1")
        .await(10, TimeUnit.SECONDS)
        .actualPort();
  }

  private static void forward(HttpClient upstream, int port, HttpServerRequest asked) {
    asked
        .body()
        .compose(
            body ->
                upstream
                    .request(asked.method(), port, "127.0.0.1", asked.uri())
                    .compose(request -> request.send(body)))
        .compose(
            answer ->
                answer
                    .body()
                    .compose(body -> asked.response().setStatusCode(answer.statusCode()).end(body)))
        .onFailure(problem -> asked.response().setStatusCode(502).end(Buffer.buffer()));
  }

  @Test
  void theCommandLineSendsTheTokenAutomatically() {
    String web = "127.0.0.1:" + site.verticle.actualPort();
    Console done = Console.run("force-leave", "x", "--web", web);
    assertEquals("x will be marked as left unless it is still alive\n", done.out(), done.err());
    assertEquals(List.of("force-leave"), peer.commands());
  }

  @Test
  void thePageLearnsWhetherItsUserIsTheOwner() throws Exception {
    JsonObject anybody = site.get("/api/v1/session").json();
    Schemas.assertValid("session", anybody);
    assertEquals(false, anybody.getBoolean("allowed"));
    assertTrue(Files.exists(Path.of(anybody.getString("tokenFile"))));
    JsonObject owner = site.get("/api/v1/session", site.asOwner()).json();
    Schemas.assertValid("session", owner);
    assertEquals(true, owner.getBoolean("owner"));
    assertFalse(owner.containsKey("tokenFile"));
  }
}
