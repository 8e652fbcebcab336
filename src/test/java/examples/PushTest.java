package examples;

import static examples.ThreeMembers.ALL_INSTANCES;
import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Slow;
import io.gossip.harness.Poll;
import io.vertx.core.AsyncResult;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Slow
class PushTest {
  private static final Poll POLL = new Poll(Duration.ofSeconds(60), 10);

  private record Instance(Push push, int port) {}

  private final AtomicInteger connected = new AtomicInteger();

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void eachSocketReceivesEachTextOnce(boolean clustered) throws Exception {
    try (ThreeMembers members = new ThreeMembers()) {
      if (clustered) {
        members.startClustered();
      } else {
        members.start();
      }
      List<Instance> instances =
          members.run(
              (vertx, client) -> {
                Push push = new Push(vertx, client);
                return vertx
                    .createHttpServer()
                    .webSocketHandler(
                        socket -> {
                          push.connected(socket);
                          connected.incrementAndGet();
                        })
                    .listen(0, "127.0.0.1")
                    .map(server -> new Instance(push, server.actualPort()));
              });
      WebSocketClient browser = members.vertx(0).createWebSocketClient();
      List<List<String>> received = new ArrayList<>();
      for (Instance instance : instances) {
        List<String> texts = new CopyOnWriteArrayList<>();
        received.add(texts);
        WebSocket socket = await(browser.connect(instance.port, "127.0.0.1", "/"));
        socket.textMessageHandler(texts::add);
      }
      POLL.untilEqual("all sockets", ALL_INSTANCES, connected::get);
      String large = "x".repeat(20_000);

      for (String text : List.of(large, "end")) {
        assertThat(await(instances.getLast().push.toAll(text)).values())
            .hasSize(3)
            .allMatch(AsyncResult::succeeded);
        POLL.until(
            "a text on all sockets",
            () -> received.stream().allMatch(texts -> texts.contains(text)),
            () -> "");
      }

      assertThat(received).containsOnly(List.of(large, "end"));
      await(browser.close());
    }
  }
}
