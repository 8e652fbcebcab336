package configured;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A process of the application. Paths that begin with {@code /shop} go to its own server. */
final class Member implements AutoCloseable {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final String SHOP = "/shop";

  private final String name;
  private final String setup;
  private final Path directory;
  private final Path log;
  private final int peerPort = freePort();
  private final int webPort = freePort();
  private final int shopPort = freePort();
  private Process process;

  Member(String name, String setup, Path directory) throws IOException {
    this.name = name;
    this.setup = setup;
    this.directory = directory;
    this.log = directory.resolve(name + ".log");
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  void start(Member... seeds) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dorg.slf4j.simpleLogger.log.io.microraft=error",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                name,
                setup));
    Stream.of(peerPort, webPort, shopPort).map(String::valueOf).forEach(command::add);
    Stream.of(seeds).map(seed -> "localhost:" + seed.peerPort).forEach(command::add);
    process =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(Redirect.appendTo(log.toFile()))
            .start();
  }

  /** Sends SIGTERM. */
  void stop() throws InterruptedException {
    process.destroy();
    assertTrue(process.waitFor(40, SECONDS), name + " did not stop");
  }

  String get(String path) throws IOException, InterruptedException {
    return send(request(path));
  }

  void post(String path, String json) throws IOException, InterruptedException {
    send(
        request(path)
            .header("content-type", "application/json")
            .POST(BodyPublishers.ofString(json)));
  }

  /** The data of the server-sent events from now on. */
  Stream<String> events() throws IOException, InterruptedException {
    HttpRequest request = request("/api/v1/events").header("accept", "text/event-stream").build();
    return HTTP.send(request, BodyHandlers.ofLines())
        .body()
        .filter(line -> line.startsWith("data: "))
        .map(line -> line.substring("data: ".length()));
  }

  private HttpRequest.Builder request(String path) throws IOException, InterruptedException {
    if (!path.startsWith("/api/")) {
      return anonymous(path);
    }
    JsonObject session = new JsonObject(send(anonymous("/api/v1/session")));
    String token = Files.readString(Path.of(session.getString("tokenFile"))).strip();
    return anonymous(path).header("authorization", "Bearer " + token);
  }

  private HttpRequest.Builder anonymous(String path) {
    String target =
        path.startsWith(SHOP) ? shopPort + path.substring(SHOP.length()) : webPort + path;
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + target))
        .timeout(Duration.ofSeconds(30));
  }

  private static String send(HttpRequest.Builder request) throws IOException, InterruptedException {
    HttpResponse<String> response = HTTP.send(request.build(), BodyHandlers.ofString());
    assertEquals(200, response.statusCode(), response.uri() + " " + response.body());
    return response.body();
  }

  @Override
  public void close() throws IOException {
    if (process != null) {
      process.destroyForcibly().onExit().join();
      System.out.println(name + ":\n" + Files.readString(log));
    }
  }
}
