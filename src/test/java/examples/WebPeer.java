package examples;

import io.gossip.app.Gossip;
import io.gossip.client.GossipClient;
import io.gossip.node.GossipOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** An application that serves HTTP and announces it; a process of its own. */
public final class WebPeer {
  private WebPeer() {}

  /** Name, then the {@code host:port} of members to join. */
  public static void main(String[] arguments) {
    Vertx vertx = Vertx.vertx();
    List<String> seeds = Arrays.asList(arguments).subList(1, arguments.length);
    serve(vertx, arguments[0], seeds)
        .onSuccess(System.out::println)
        .onFailure(
            problem -> {
              problem.printStackTrace();
              vertx.close();
            });
  }

  private static Future<String> serve(Vertx vertx, String name, List<String> seeds) {
    GossipOptions options =
        new GossipOptions().setName(name).setHost("127.0.0.1").setPort(0).setSeeds(seeds);
    return Gossip.start(vertx, null, options, null)
        .map(Gossip::client)
        .compose(client -> advertise(vertx, client, name).compose(tags -> client.self()))
        .map(
            self ->
                "gossip at "
                    + self.address().port()
                    + ", api at "
                    + self.tags().get("service.api"));
  }

  static Future<Map<String, String>> advertise(Vertx vertx, GossipClient client, String name) {
    // tag::serve[]
    return vertx
        .createHttpServer()
        .requestHandler(request -> request.response().end(name))
        .listen(-1, "127.0.0.1") // all instances share one free port
        .compose(server -> client.setTag("service.api", Integer.toString(server.actualPort())));
    // end::serve[]
  }
}
