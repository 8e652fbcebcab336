package examples;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.client.GossipClient;
import io.gossip.harness.Poll;
import io.gossip.testing.FakeGossip;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The recipe on the fake. {@code OnlineUsersIT} covers crashes and restarts. */
@NullMarked
class OnlineAdminsTest {
  private static final Poll POLL = new Poll(Duration.ofSeconds(30), 10);

  private final Vertx vertx = Vertx.vertx();
  private final GossipClient client = GossipClient.create(vertx);
  private final WebSocketClient sockets = vertx.createWebSocketClient();

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  @Test
  void userIsListedOnceUntilTheLastConnectionCloses() throws Exception {
    FakeGossip.create(vertx);
    HttpServer server =
        await(
            vertx
                .createHttpServer()
                .webSocketHandler(socket -> OnlineAdmins.connected(client, socket, "alice"))
                .listen(0, "127.0.0.1"));
    WebSocket first = await(sockets.connect(server.actualPort(), "127.0.0.1", "/"));
    WebSocket second = await(sockets.connect(server.actualPort(), "127.0.0.1", "/"));
    awaitConnections(2);
    assertThat(await(OnlineAdmins.list(client))).containsExactly("alice");

    await(first.close());
    awaitConnections(1);
    assertThat(await(OnlineAdmins.list(client))).containsExactly("alice");

    await(second.close());
    awaitConnections(0);
    assertThat(await(OnlineAdmins.list(client))).isEmpty();
  }

  private void awaitConnections(int count) throws Exception {
    POLL.untilEqual(
        "the keys of the connections",
        count,
        () -> await(client.state().listLive("online.")).size());
  }
}
