package io.gossip.procedures;

import static io.gossip.harness.ProcessCluster.log;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.NoRetry;
import io.gossip.harness.Poll;
import io.gossip.harness.ProcessCluster;
import java.io.IOException;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs the recipe with transient keys in four processes of the production example, with stores. */
@NullMarked
@NoRetry
@Timeout(600)
class OnlineUsersIT {
  private static final int CALL_SECONDS = 30;

  private final ProcessCluster<StorefrontProcess> cluster =
      new ProcessCluster<>(new Poll(Duration.ofMinutes(2), 20));

  @AfterEach
  void close() throws InterruptedException {
    cluster.kill(cluster.all());
  }

  @Test
  void disconnectedUsersNeverReturn(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
      throws Exception {
    StorefrontProcess one =
        cluster.add(new StorefrontProcess("web-1", folder, ChatStorefront.class));
    StorefrontProcess two =
        cluster.add(new StorefrontProcess("web-2", folder, ChatStorefront.class));
    StorefrontProcess three =
        cluster.add(new StorefrontProcess("web-3", folder, ChatStorefront.class));
    StorefrontProcess four =
        cluster.add(new StorefrontProcess("web-4", folder, ChatStorefront.class));
    start(cluster.all());
    connect(one, "alice");
    WebSocket bob = connect(two, "bob");
    connect(three, "carol");
    connect(four, "alice");
    connect(four, "dave");
    awaitOnline("the first connections", "alice", "bob", "carol", "dave");

    // Dave's key is in the store of web-4, and in the others' copies. Alice has another connection.
    four.kill();
    awaitOnline("a crash", "alice", "bob", "carol");
    assertThat(one.json("/api/v1/state", CALL_SECONDS).encode()).contains("dave");
    forgetSeen();
    start(List.of(four));
    connect(four, "erin");
    assertOnly("a restart", "alice", "bob", "carol", "erin");

    // Bob's key remains only in the store of web-3, and its owner is still in the same run.
    three.kill();
    awaitOnline("another crash", "alice", "bob", "erin");
    bob.sendClose(WebSocket.NORMAL_CLOSURE, "").get(CALL_SECONDS, SECONDS);
    awaitOnline("a closed connection", "alice", "erin");
    forgetSeen();
    start(List.of(three));
    connect(three, "frank");
    assertOnly("a restart with an outdated copy", "alice", "erin", "frank");

    // Every store has the keys of all users, and no member knows that they are gone.
    cluster.kill(cluster.all());
    start(cluster.all());
    for (StorefrontProcess server : cluster.all()) {
      connect(server, server.name());
    }
    assertOnly("a restart of all members", "web-1", "web-2", "web-3", "web-4");
  }

  private void start(List<StorefrontProcess> servers) throws IOException, InterruptedException {
    for (StorefrontProcess server : servers) {
      server.start(cluster.all());
    }
    for (StorefrontProcess server : servers) {
      cluster.await(server + " to start", () -> server.get("/online").statusCode() == 200);
    }
  }

  private void awaitOnline(String after, String... users) throws InterruptedException {
    long start = System.nanoTime();
    for (StorefrontProcess server : cluster.running()) {
      cluster.await(
          server + " to list " + List.of(users) + " after " + after,
          () -> users(server, "/online").equals(Set.of(users)));
    }
    log(
        "All lists were right %d ms after %s",
        NANOSECONDS.toMillis(System.nanoTime() - start), after);
  }

  /** Checks that every member lists these users, and has listed no other one in the meantime. */
  private void assertOnly(String after, String... users) throws IOException, InterruptedException {
    for (StorefrontProcess server : cluster.running()) {
      cluster.await(
          server + " to list " + List.of(users) + " after " + after,
          () -> users(server, "/online").containsAll(Set.of(users)));
      assertThat(users(server, "/seen"))
          .as("the users that %s has listed after %s", server, after)
          .containsExactlyInAnyOrder(users);
    }
  }

  private void forgetSeen() throws IOException, InterruptedException {
    for (StorefrontProcess server : cluster.running()) {
      users(server, "/forget");
    }
  }

  private static WebSocket connect(StorefrontProcess server, String user) throws Exception {
    return server.webSocket("/?" + user).get(CALL_SECONDS, SECONDS);
  }

  /** Throws if a user is listed twice. */
  private static Set<String> users(StorefrontProcess server, String path)
      throws IOException, InterruptedException {
    return Set.of(server.get(path).body().lines().toArray(String[]::new));
  }
}
