package io.gossip.procedures;

import examples.Storefront;
import io.gossip.ChildJvm;
import io.gossip.harness.ChildProcess;
import io.gossip.interop.LoopbackPorts;
import io.gossip.soak.Release;
import io.vertx.core.json.JsonObject;
import io.vertx.launcher.application.VertxApplication;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * The ports and data directory on which one process of the production example runs at a time, with
 * four verticle instances. The test's subclass of the example listens on {@code testPort}.
 */
@NullMarked
final class StorefrontProcess extends ChildProcess {
  private static final String HOST = "127.0.0.1";
  private static final Path RESOURCES = Path.of("conf/member");
  private static final HttpClient HTTP =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();

  private final String gossipAddress = HOST + ":" + LoopbackPorts.next();
  private final int port = LoopbackPorts.next();
  private final int testPort = LoopbackPorts.next();
  private final Class<? extends Storefront> verticle;
  private final Path home;

  StorefrontProcess(String name, Path folder, Class<? extends Storefront> verticle)
      throws IOException {
    super(name, folder.resolve(name + ".log"), HOST + ":" + LoopbackPorts.next());
    this.verticle = verticle;
    this.home = Files.createDirectory(folder.resolve(name));
  }

  void start(List<StorefrontProcess> seeds) throws IOException {
    start(seeds, ChildJvm.classPath(), RESOURCES.toAbsolutePath());
  }

  /** Starts the library and the example of an earlier release. */
  void start(List<StorefrontProcess> seeds, String release)
      throws IOException, InterruptedException, URISyntaxException {
    start(seeds, Release.classPath(release), Release.directory(release, RESOURCES));
  }

  private void start(List<StorefrontProcess> seeds, String classPath, Path resources)
      throws IOException {
    Path logins = Files.writeString(home.resolve("logins.properties"), "user.admin=secret");
    ProcessBuilder command =
        java(
            96,
            classPath + File.pathSeparator + resources,
            VertxApplication.class.getName(),
            verticle.getName(),
            "-instances",
            "4",
            "-conf",
            JsonObject.of("host", HOST, "port", port, "testPort", testPort).encode());
    String addresses =
        seeds.stream().map(seed -> seed.gossipAddress).collect(Collectors.joining(","));
    command
        .environment()
        .putAll(
            Map.of(
                "NODE_NAME", name(),
                "NODE_ADDRESS", HOST,
                "GOSSIP_BIND", gossipAddress,
                "GOSSIP_WEB", web(),
                "DATA_DIR", home.toString(),
                "SEEDS", addresses,
                "CLUSTER_KEY", Base64.getEncoder().encodeToString(new byte[32]),
                "LOGINS", logins.toString()));
    start(command, System.out::println);
  }

  CompletableFuture<WebSocket> webSocket(String path) {
    URI uri = URI.create("ws://" + HOST + ":" + testPort + path);
    return HTTP.newWebSocketBuilder().buildAsync(uri, new WebSocket.Listener() {});
  }

  HttpResponse<String> get(String path) throws IOException, InterruptedException {
    URI uri = URI.create("http://" + HOST + ":" + testPort + path);
    return HTTP.send(
        HttpRequest.newBuilder(uri).timeout(Duration.ofSeconds(30)).build(),
        HttpResponse.BodyHandlers.ofString());
  }
}
