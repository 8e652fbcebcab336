package io.gossip.web;

import static io.gossip.web.api.PeerRoutesTest.assertProblem;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.Schemas;
import io.gossip.node.Waiting;
import io.gossip.web.auth.ApiToken;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.handler.HttpException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class ExplainRouteTest {
  private static final String PATH = "/api/v1/film/explain";
  private static final String JSON = "application/json";

  @TempDir private Path folder;
  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void close() throws Exception {
    vertx.close().await(30, SECONDS);
  }

  /** A recording without health and history, as earlier releases saved it. */
  static String released() throws IOException {
    try (InputStream in = ExplainRouteTest.class.getResourceAsStream("/released-recording.json")) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  private static void assertExplained(Site.Answer answer) throws IOException {
    assertEquals(200, answer.status(), answer.body());
    Schemas.assertValid("film", new JsonObject(released()).mergeIn(answer.json()));
    assertTrue(answer.json().getJsonArray("health").encode().contains("1 of 2 members has failed"));
    assertEquals(1, answer.json().getJsonObject("history").getJsonArray("incidents").size());
  }

  @Test
  void needsOnlyReadAccessAndIsNotAudited() throws Exception {
    Path users = Files.writeString(folder.resolve("users"), "ada:-:admin\n");
    String token = "Bearer " + ApiToken.add(users, "rea", "reader", 0, Clock.systemUTC());
    WebOptions options = new WebOptions().setPort(0).setActions("off");
    List<String> audit = new CopyOnWriteArrayList<>();
    Site open = new Site(vertx, options, audit::add);
    assertExplained(open.postJson(PATH, released()));
    assertEquals(415, open.post(PATH, "{}", "content-type", "text/plain").status());
    assertEquals(421, open.post(PATH, "{}", "content-type", JSON, "host", "a.example").status());
    assertProblem(
        403,
        "Uploads are not allowed from the origin http://a.example, because the Host header is 127.0.0.1:%d. A proxy must keep that header, set X-Forwarded-Host, or use HTTPS."
            .formatted(open.verticle.actualPort()),
        open.post(PATH, "{}", "content-type", JSON, "origin", "http://a.example"));
    assertEquals(403, open.postJson("/api/v1/leave", "{}").status());
    Waiting.until(vertx, 20, () -> Future.succeededFuture(audit), lines -> !lines.isEmpty());
    assertTrue(audit.stream().allMatch(line -> line.contains("action=leave")));
    Site closed =
        new Site(vertx, options.setAddress("b").setReading("login").setUsers(users.toString()));
    assertEquals(401, closed.postJson(PATH, released()).status());
    assertExplained(closed.post(PATH, released(), "content-type", JSON, "authorization", token));
  }

  @Test
  void invalidRecordingNamesTheField() throws Exception {
    Site site = Site.on(vertx, "explain");
    assertProblem(
        400,
        "Invalid recording: events[1]: seq must be a whole number, was \"x\"",
        site.postJson(PATH, released().replace("\"seq\": 2", "\"seq\": \"x\"")));
    assertProblem(
        400,
        "Invalid recording: notes must be an array of at most 1000 entries",
        site.postJson(PATH, new JsonObject(released()).put("notes", 1).encode()));
    for (String body : List.of("", "[]", "{", "{}", "{\"film\":1}")) {
      assertEquals(400, site.postJson(PATH, body).status(), body);
    }
  }

  @ParameterizedTest
  @CsvSource({"HTTP_1_1,false", "HTTP_2,false", "HTTP_1_1,true"})
  void mountedRouteReadsLargeBodies(HttpVersion version, boolean bodyHandler) throws Exception {
    Path users = Files.writeString(folder.resolve("users"), "ada:-:admin\n");
    String token = "Bearer " + ApiToken.add(users, "rea", "reader", 0, Clock.systemUTC());
    HostApplication application = new HostApplication(vertx);
    Site site =
        application.start(
            new WebOptions().setActions("off").setReading("login").setUsers(users.toString()),
            version,
            bodyHandler ? application::commonHandlers : router -> {});
    String large = " ".repeat(2_000_000) + released();
    assertEquals(401, site.postJson("/gossip" + PATH, large).status());
    assertExplained(
        site.post("/gossip" + PATH, large, "content-type", JSON, "authorization", token));
  }

  @ParameterizedTest
  @CsvSource({"false", "true"})
  void limitsSizeAndConcurrency(boolean mounted) throws Exception {
    HostApplication application = new HostApplication(vertx);
    Site site =
        mounted
            ? application.start(new WebOptions(), HttpVersion.HTTP_1_1, router -> {})
            : Site.on(vertx, "explain");
    int port = mounted ? application.port() : site.verticle.actualPort();
    String path = mounted ? "/gossip" + PATH : PATH;
    try (Socket tooLarge = announce(site, port, path, ExplainRoute.MAX_BYTES + 1)) {
      assertEquals("HTTP/1.1 413", status(tooLarge));
    }
    try (Socket stalled = announce(site, port, path, 10)) {
      assertEquals("HTTP/1.1 100", status(stalled));
      Site.Answer refused = site.postJson(path, released());
      assertEquals(429, refused.status());
      assertEquals("1", refused.headers().get("retry-after"));
    }
    String recording = released();
    Waiting.until(vertx, 20, () -> site.asking(path, recording), answer -> answer.status() == 200);
  }

  @Test
  void denseJsonIsRejectedBeforeItFillsTheHeap() {
    Explanation.checkHeap(" ".repeat(30_000).getBytes(UTF_8), 1_000_000);
    byte[] dense = "{},".repeat(10_000).getBytes(UTF_8);
    assertEquals(
        413,
        assertThrows(HttpException.class, () -> Explanation.checkHeap(dense, 1_000_000))
            .getStatusCode());
  }

  /** Sends the headers of an upload without its body. */
  private static Socket announce(Site site, int port, String path, int length) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(30_000);
    String head =
        String.join(
            "\r\n",
            "POST " + path + " HTTP/1.1",
            "Host: localhost",
            "Authorization: Bearer " + site.token(),
            "Content-Type: " + JSON,
            "Expect: 100-continue",
            "Content-Length: " + length);
    socket.getOutputStream().write((head + "\r\n\r\n").getBytes(UTF_8));
    return socket;
  }

  private static String status(Socket socket) throws IOException {
    return new String(socket.getInputStream().readNBytes(12), UTF_8);
  }
}
