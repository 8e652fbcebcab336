package io.gossip.procedures;

import static io.gossip.harness.ProcessCluster.log;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.ChildJvm;
import io.gossip.NoRetry;
import io.gossip.harness.ChildProcess;
import io.gossip.harness.Poll;
import io.gossip.harness.ProcessCluster;
import io.gossip.interop.LoopbackPorts;
import io.vertx.core.json.JsonObject;
import io.vertx.launcher.application.VertxApplication;
import java.io.File;
import java.io.IOException;
import java.net.URI;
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
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs the recipe for online users in four processes of the production example, with stores. */
@NullMarked
@NoRetry
@Timeout(600)
class OnlineUsersIT {
  private static final String HOST = "127.0.0.1";
  private static final int CALL_SECONDS = 30;

  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();
  private final ProcessCluster<Server> cluster =
      new ProcessCluster<>(new Poll(Duration.ofMinutes(2), 20));

  @AfterEach
  void close() throws InterruptedException {
    cluster.kill(cluster.all());
  }

  @Test
  void disconnectedUsersNeverReturn(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
      throws Exception {
    Server one = cluster.add(new Server("web-1", folder));
    Server two = cluster.add(new Server("web-2", folder));
    Server three = cluster.add(new Server("web-3", folder));
    Server four = cluster.add(new Server("web-4", folder));
    start(cluster.all());
    one.connect("alice");
    WebSocket bob = two.connect("bob");
    three.connect("carol");
    four.connect("alice");
    four.connect("dave");
    awaitOnline("the first connections", "alice", "bob", "carol", "dave");

    // Dave's key is in the store of web-4, and in the others' copies. Alice has another connection.
    four.kill();
    awaitOnline("a crash", "alice", "bob", "carol");
    assertThat(one.json("/api/v1/state", CALL_SECONDS).encode()).contains("dave");
    forgetSeen();
    start(List.of(four));
    four.connect("erin");
    assertOnly("a restart", "alice", "bob", "carol", "erin");

    // Bob's key remains only in the store of web-3, and its owner is still in the same run.
    three.kill();
    awaitOnline("another crash", "alice", "bob", "erin");
    bob.sendClose(WebSocket.NORMAL_CLOSURE, "").get(CALL_SECONDS, SECONDS);
    awaitOnline("a closed connection", "alice", "erin");
    forgetSeen();
    start(List.of(three));
    three.connect("frank");
    assertOnly("a restart with an outdated copy", "alice", "erin", "frank");

    // Every store has the keys of all users, and no member knows that they are gone.
    cluster.kill(cluster.all());
    start(cluster.all());
    for (Server server : cluster.all()) {
      server.connect(server.name());
    }
    assertOnly("a restart of all members", "web-1", "web-2", "web-3", "web-4");
  }

  private void start(List<Server> servers) throws IOException, InterruptedException {
    for (Server server : servers) {
      server.start();
    }
    for (Server server : servers) {
      cluster.await(server + " to start", () -> server.get("/online").statusCode() == 200);
    }
  }

  private void awaitOnline(String after, String... users) throws InterruptedException {
    long start = System.nanoTime();
    for (Server server : cluster.running()) {
      cluster.await(
          server + " to list " + List.of(users) + " after " + after,
          () -> server.users("/online").equals(Set.of(users)));
    }
    log(
        "All lists were right %d ms after %s",
        NANOSECONDS.toMillis(System.nanoTime() - start), after);
  }

  /** Checks that every member lists these users, and has listed no other one in the meantime. */
  private void assertOnly(String after, String... users) throws IOException, InterruptedException {
    for (Server server : cluster.running()) {
      cluster.await(
          server + " to list " + List.of(users) + " after " + after,
          () -> server.users("/online").containsAll(Set.of(users)));
      assertThat(server.users("/seen"))
          .as("the users that %s has listed after %s", server, after)
          .containsExactlyInAnyOrder(users);
    }
  }

  private void forgetSeen() throws IOException, InterruptedException {
    for (Server server : cluster.running()) {
      server.users("/forget");
    }
  }

  /** The ports and data directory on which one {@link ChatStorefront} process runs at a time. */
  private final class Server extends ChildProcess {
    private final String gossipAddress = HOST + ":" + LoopbackPorts.next();
    private final int port = LoopbackPorts.next();
    private final int chatPort = LoopbackPorts.next();
    private final Path home;

    Server(String name, Path folder) throws IOException {
      super(name, folder.resolve(name + ".log"), HOST + ":" + LoopbackPorts.next());
      home = Files.createDirectory(folder.resolve(name));
    }

    void start() throws IOException {
      Path logins = Files.writeString(home.resolve("logins.properties"), "user.admin=secret");
      ProcessBuilder command =
          java(
              96,
              ChildJvm.classPath() + File.pathSeparator + Path.of("conf/member").toAbsolutePath(),
              VertxApplication.class.getName(),
              ChatStorefront.class.getName(),
              "-instances",
              "4",
              "-conf",
              JsonObject.of("host", HOST, "port", port, "chatPort", chatPort).encode());
      String seeds =
          cluster.all().stream().map(each -> each.gossipAddress).collect(Collectors.joining(","));
      command
          .environment()
          .putAll(
              Map.of(
                  "NODE_NAME", name(),
                  "NODE_ADDRESS", HOST,
                  "GOSSIP_BIND", gossipAddress,
                  "GOSSIP_WEB", web(),
                  "DATA_DIR", home.toString(),
                  "SEEDS", seeds,
                  "CLUSTER_KEY", Base64.getEncoder().encodeToString(new byte[32]),
                  "LOGINS", logins.toString()));
      start(command, System.out::println);
    }

    WebSocket connect(String user) throws Exception {
      URI uri = URI.create("ws://" + HOST + ":" + chatPort + "/?" + user);
      return http.newWebSocketBuilder()
          .buildAsync(uri, new WebSocket.Listener() {})
          .get(CALL_SECONDS, SECONDS);
    }

    /** Throws if a user is listed twice. */
    Set<String> users(String path) throws IOException, InterruptedException {
      return Set.of(get(path).body().lines().toArray(String[]::new));
    }

    HttpResponse<String> get(String path) throws IOException, InterruptedException {
      URI uri = URI.create("http://" + HOST + ":" + chatPort + path);
      return http.send(
          HttpRequest.newBuilder(uri).timeout(Duration.ofSeconds(CALL_SECONDS)).build(),
          HttpResponse.BodyHandlers.ofString());
    }
  }
}
