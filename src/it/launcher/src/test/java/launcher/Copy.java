package launcher;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import io.vertx.launcher.application.VertxApplication;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A process of the Vert.x launcher with four verticle instances. It can be started repeatedly. */
final class Copy {
  private static final int INSTANCES = 4;
  private static final Set<Integer> ASSIGNED_PORTS = new HashSet<>();

  final int peerPort = freePort();
  final int httpPort = freePort();
  final Map<String, String> variables = new HashMap<>();
  private final Path directory;
  private String classPath = System.getProperty("java.class.path");
  private Process process;
  private int runs;

  record Response(int status, String instance, String body) {
    JsonObject json() {
      assertEquals(200, status, body);
      return new JsonObject(body);
    }
  }

  Copy(Path parent, String name) throws IOException {
    directory = Files.createDirectory(parent.resolve(name));
    variables.put("GOSSIP_NAME", name);
    variables.put("GOSSIP_BIND", "127.0.0.1:" + peerPort);
    variables.put("HTTP_PORT", String.valueOf(httpPort));
    variables.put("DATA_DIR", directory.toString());
    variables.put("RUNTIME_DIRECTORY", directory.toString());
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return ASSIGNED_PORTS.add(socket.getLocalPort()) ? socket.getLocalPort() : freePort();
    }
  }

  void addToClassPath(Path entry) {
    classPath = entry.toAbsolutePath() + File.pathSeparator + classPath;
  }

  void start(Class<?> verticle, String... options) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                ProcessHandle.current().info().command().orElseThrow(),
                "--enable-native-access=ALL-UNNAMED",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + directory,
                "-Dorg.slf4j.simpleLogger.log.io.microraft=error",
                "-cp",
                classPath,
                VertxApplication.class.getName(),
                verticle.getName(),
                "-instances",
                String.valueOf(INSTANCES)));
    command.addAll(List.of(options));
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("GOSSIP_"));
    builder.environment().putAll(variables);
    process = builder.redirectErrorStream(true).redirectOutput(logFile(++runs).toFile()).start();
  }

  /** Sends SIGKILL. */
  void kill() {
    process.destroyForcibly();
  }

  /** Sends SIGTERM. */
  void terminate() {
    process.destroy();
  }

  int awaitExit() throws InterruptedException {
    assertTrue(process.waitFor(40, SECONDS), directory.getFileName() + " did not exit");
    return process.exitValue();
  }

  /** The output of the latest run. */
  String log() throws IOException {
    return Files.readString(logFile(runs));
  }

  private Path logFile(int run) {
    return directory.resolve(run + ".log");
  }

  /** Reads with the owner token. */
  JsonObject get(String path) throws IOException {
    return send("GET", path, owner()).json();
  }

  private Map<String, String> owner() throws IOException {
    String file = send("GET", "/gossip/api/v1/session", Map.of()).json().getString("tokenFile");
    return Map.of("Authorization", "Bearer " + Files.readString(Path.of(file)).strip());
  }

  /** Returns one response of each verticle instance. */
  Collection<JsonObject> getFromAll(String path) throws IOException {
    Map<String, JsonObject> responses = new HashMap<>();
    Map<String, String> owner = owner();
    for (int i = 0; i < 10 * INSTANCES && responses.size() < INSTANCES; i++) {
      Response response = send("GET", path, owner);
      responses.put(response.instance(), response.json());
    }
    assertEquals(INSTANCES, responses.size(), "instances that responded");
    return responses.values();
  }

  /** Opens a new connection, because Vert.x distributes connections among the instances. */
  Response send(String method, String path, Map<String, String> headers) throws IOException {
    HttpURLConnection http =
        (HttpURLConnection)
            URI.create("http://127.0.0.1:" + httpPort + path).toURL().openConnection();
    http.setConnectTimeout(5_000);
    http.setReadTimeout(30_000);
    http.setRequestMethod(method);
    http.setRequestProperty("Connection", "close");
    http.setRequestProperty("Content-Type", "application/json");
    headers.forEach(http::setRequestProperty);
    int status = http.getResponseCode();
    try (InputStream body = status < 400 ? http.getInputStream() : http.getErrorStream()) {
      String text = body == null ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8);
      return new Response(status, http.getHeaderField("x-instance"), text);
    }
  }

  void close() throws IOException {
    if (process != null) {
      process.destroyForcibly().onExit().join();
    }
    for (int run = 1; run <= runs; run++) {
      System.out.printf(
          "%s, run %d:%n%s%n", directory.getFileName(), run, Files.readString(logFile(run)));
    }
  }
}
