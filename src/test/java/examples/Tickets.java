package examples;

import io.gossip.client.GossipClient;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.Queue;

/** A verticle that every member deploys, and that keeps a waiting room on one of them. */
// tag::singleton[]
public class Tickets extends VerticleBase {
  @Override
  public Future<?> start() {
    return GossipClient.create(vertx).singleton("waiting-room", WaitingRoom::new);
  }

  /** An ordinary verticle, which runs on one member at a time. */
  static class WaitingRoom extends VerticleBase {
    private final Queue<String> visitors = new ArrayDeque<>();

    @Override
    public Future<?> start() {
      GossipClient client = GossipClient.create(vertx);
      client.onRequest("enter", body -> reply(visitors.add(body.getString("visitor"))));
      client.onRequest("admit", _ -> reply(visitors.poll()));
      return Future.succeededFuture();
    }

    private static Future<JsonObject> reply(Object result) {
      return Future.succeededFuture(JsonObject.of("result", result));
    }
  }
}
// end::singleton[]
