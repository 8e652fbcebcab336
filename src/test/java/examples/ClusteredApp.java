package examples;

import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.node.GossipOptions;
import io.vertx.core.Vertx;
import java.util.List;

public class ClusteredApp {
  public static void main(String[] args) {
    GossipOptions options =
        new GossipOptions().setPort(Integer.parseInt(args[0])).setSeeds(List.of("127.0.0.1:7946"));
    var clusterOptions = new GossipClusterOptions().setGossip(options).setSharedData("off");
    Vertx.builder()
        .withClusterManager(new GossipClusterManager(clusterOptions))
        .buildClustered()
        .onSuccess(vertx -> run(vertx, "the process with port " + args[0]))
        .onFailure(Throwable::printStackTrace);
  }

  /** Registers a consumer on an address shared by all nodes and sends it a request every second. */
  static void run(Vertx vertx, String name) {
    vertx.eventBus().consumer("who", request -> request.reply(name));
    vertx.setPeriodic(
        1_000,
        tick ->
            vertx
                .eventBus()
                .request("who", "")
                .onSuccess(reply -> System.out.println("answered by " + reply.body())));
  }
}
