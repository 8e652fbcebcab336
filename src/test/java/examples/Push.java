package examples;

import io.gossip.client.GossipClient;
import io.gossip.client.LiveGroup;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.json.JsonObject;
import java.util.Map;

// tag::push[]
public class Push {
  private final EventBus bus;
  private final LiveGroup members;

  public Push(Vertx vertx, GossipClient client) {
    bus = vertx.eventBus();
    members = client.group();
    client.onRequest(
        "push",
        body -> {
          bus.publish("sockets", body.getString("text"), new DeliveryOptions().setLocalOnly(true));
          return Future.succeededFuture(JsonObject.of());
        });
  }

  public void connected(ServerWebSocket socket) {
    var consumer =
        bus.<String>localConsumer(
            "sockets",
            text -> {
              if (socket.writeQueueFull()) {
                socket.close(); // a slow client must not fill the heap
              } else {
                socket.writeTextMessage(text.body());
              }
            });
    socket.closeHandler(_ -> consumer.unregister());
  }

  public Future<Map<String, AsyncResult<JsonObject>>> toAll(String text) {
    return members.requestAll("push", JsonObject.of("text", text));
  }
}
// end::push[]
