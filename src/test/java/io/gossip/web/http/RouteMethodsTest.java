package io.gossip.web.http;

import static io.gossip.web.api.PeerRoutesTest.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.member.MemberState;
import io.gossip.web.FakePeer;
import io.gossip.web.Site;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Requests of monitoring tools and other clients that are not browsers. */
@Timeout(60)
class RouteMethodsTest {
  private final Vertx vertx = Vertx.vertx();
  private Site site;

  @BeforeEach
  void open() throws Exception {
    new FakePeer(vertx, "methods", "r").with(FakePeer.member("a", 1, MemberState.ALIVE, 60));
    site = Site.on(vertx, "methods").following();
  }

  @AfterEach
  void close() throws Exception {
    vertx.close().await(10, TimeUnit.SECONDS);
  }

  @Test
  void headIsAnsweredAsGetWithoutABody() throws Exception {
    for (String path : List.of("/", "/api/v1/members", "/api/members/a", "/health/live")) {
      Site.Answer head = site.ask(HttpMethod.HEAD, path, null);
      assertEquals(200, head.status(), path);
      assertEquals("", head.body());
      assertEquals(site.get(path).type(), head.type());
    }
    assertEquals(404, site.ask(HttpMethod.HEAD, "/api/v1/members/nobody", null).status());
    Site.Answer stream =
        site.ask(HttpMethod.HEAD, "/api/v1/events", null, "accept", "text/event-stream");
    assertEquals(200, stream.status(), "it ends");
  }

  @Test
  void anUnsupportedMethodListsTheAllowedOnes() throws Exception {
    Site.Answer post = site.postJson("/api/v1/members/a", "{}");
    assertProblem(405, "POST /api/v1/members/a is not allowed.", post);
    assertEquals("GET, HEAD", post.headers().get("allow"));
    assertEquals("POST", site.get("/api/v1/leave").headers().get("allow"));
    assertEquals(
        "GET, HEAD, OPTIONS", site.ask(HttpMethod.DELETE, "/", null).headers().get("allow"));
  }

  @Test
  void aRequestThatMatchesNoRouteGetsTheReason() throws Exception {
    assertProblem(
        414, "The request line must not exceed 4096 bytes.", site.get("/" + "n".repeat(4_096)));
    assertProblem(
        431,
        "Headers and cookies must not exceed 8192 bytes.",
        site.ask(HttpMethod.GET, "/", null, "cookie", "c=" + "x".repeat(8_192)));
    assertProblem(
        400,
        "The request is not valid HTTP.",
        site.ask(HttpMethod.GET, "/", null, "content-length", "many"));
    assertEquals(404, site.get("/" + "n".repeat(4_000)).status());
  }

  @Test
  void namesInAnyScriptAreValidPaths() throws Exception {
    for (String name : List.of("b%C3%A4r", "%D8%AE", "100%25", "%f0%9f%90%9f")) {
      assertEquals(404, site.get("/api/v1/members/" + name).status(), name);
    }
  }

  @Test
  void aPathThatIsNotUtf8IsABadRequest() throws Exception {
    for (String path :
        List.of("/api/v1/members/%E0%A4%A", "/api/v1/members/%zz", "/%C3%28", "/%2")) {
      Site.Answer answer = site.get(path);
      assertEquals(400, answer.status(), path);
      assertTrue(answer.json().getString("detail").contains("UTF-8"), answer.body());
    }
  }
}
