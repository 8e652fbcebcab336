package examples;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import examples.OnlineUsers.Listing;
import io.gossip.Slow;
import io.gossip.app.Gossip;
import io.gossip.client.GossipClient;
import io.gossip.harness.Poll;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.integration.cluster.Managers;
import io.gossip.testing.FakeGossip;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@NullMarked
class OnlineUsersTest {
  private static final Poll POLL = new Poll(Duration.ofSeconds(60), 10);
  private static final int INSTANCES = 4;

  /** A connection that never closes, and needs no file descriptor. */
  private static final ServerWebSocket OPEN =
      (ServerWebSocket)
          Proxy.newProxyInstance(
              OnlineUsersTest.class.getClassLoader(),
              new Class<?>[] {ServerWebSocket.class},
              (socket, _, _) -> socket);

  private final List<Vertx> started = new ArrayList<>();

  @AfterEach
  void close() throws Exception {
    await(Future.join(started.stream().map(Vertx::close).toList()));
  }

  @Test
  void userIsListedUntilTheLastConnectionCloses() throws Exception {
    Vertx vertx = vertx();
    FakeGossip.create(vertx);
    OnlineUsers online = new OnlineUsers(vertx, GossipClient.create(vertx));
    HttpServer server =
        await(
            vertx
                .createHttpServer()
                .webSocketHandler(socket -> online.connected(socket, socket.query()))
                .listen(0, "127.0.0.1"));
    WebSocketClient sockets = vertx.createWebSocketClient();
    WebSocket first = await(sockets.connect(server.actualPort(), "127.0.0.1", "/?alice"));
    WebSocket second = await(sockets.connect(server.actualPort(), "127.0.0.1", "/?alice"));
    WebSocket bob = await(sockets.connect(server.actualPort(), "127.0.0.1", "/?bob"));
    awaitUsers(online, "alice", "bob");

    await(first.close().compose(_ -> bob.close()));
    awaitUsers(online, "alice");

    await(second.close());
    awaitUsers(online);
  }

  @Test
  void membersThatFailARequestAreNamed() throws Exception {
    Vertx vertx = vertx();
    FakeGossip fake = FakeGossip.create(vertx);
    fake.join("silent");
    fake.join("stops");
    fake.answer("stops", "online", request -> firstPageOnly(request.payload().text()));
    OnlineUsers online = new OnlineUsers(vertx, GossipClient.create(vertx));
    online.connected(OPEN, "alice");

    assertThat(await(online.list()))
        .isEqualTo(new Listing(Set.of("alice", "bob"), Set.of("silent", "stops")));
  }

  private static Buffer firstPageOnly(String request) {
    if (request.contains("bob")) {
      throw new IllegalStateException("stopping");
    }
    return JsonObject.of("users", JsonArray.of("bob"), "after", "bob").toBuffer();
  }

  @Test
  @Slow
  void listsFiftyThousandConnectionsOfEachMember() throws Exception {
    Managers members = new Managers();
    Set<String> users = new HashSet<>();
    List<OnlineUsers> instances = new CopyOnWriteArrayList<>();
    for (int member = 0; member < 3; member++) {
      Vertx vertx = vertx();
      GossipClusterOptions options = members.withoutRaft();
      Supplier<Deployable> verticle =
          () ->
              _ ->
                  Gossip.start(vertx, null, options.getGossip(), null)
                      .onSuccess(gossip -> instances.add(new OnlineUsers(vertx, gossip.client())));
      await(vertx.deployVerticle(verticle, new DeploymentOptions().setInstances(INSTANCES)));
    }
    for (OnlineUsers instance : instances) {
      for (int i = 0; i < 50_000 / INSTANCES; i++) {
        String user = UUID.randomUUID().toString();
        users.add(user);
        instance.connected(OPEN, user);
      }
    }

    Listing complete = new Listing(users, Set.of());
    for (OnlineUsers asker : List.of(instances.getFirst(), instances.getLast())) {
      POLL.untilEqual("all 150,000 users", true, () -> await(asker.list()).equals(complete));
    }
  }

  private Vertx vertx() {
    started.add(Vertx.vertx());
    return started.getLast();
  }

  private static void awaitUsers(OnlineUsers online, String... users) throws Exception {
    POLL.untilEqual("the users", new Listing(Set.of(users), Set.of()), () -> await(online.list()));
  }
}
