package examples;

import io.gossip.app.Gossip;
import io.gossip.node.GossipOptions;
import io.gossip.storage.StorageOptions;
import io.gossip.web.WebOptions;
import io.vertx.core.Vertx;
import java.util.List;

public class App {
  public static void main(String[] args) {
    // tag::main[]
    int port = Integer.parseInt(args[0]);
    var storage = new StorageOptions().setFile("gossip-" + port + ".db");
    var options = new GossipOptions().setPort(port).setSeeds(List.of("127.0.0.1:7946"));
    var web = new WebOptions().setPort(port + 1000);

    Vertx vertx = Vertx.vertx();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> vertx.close().await()));
    vertx.eventBus().localConsumer("gossip.members", event -> System.out.println(event.body()));
    Gossip.start(vertx, storage, options, web)
        .onFailure(cause -> vertx.close())
        .await(); // throws if the start fails
    // end::main[]
  }
}
