package examples;

import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.storage.StorageOptions;
import io.gossip.storage.StorageVerticle;
import io.gossip.web.WebOptions;
import io.gossip.web.WebVerticle;
import io.vertx.core.Vertx;
import java.util.List;

public class App {
  public static void main(String[] args) {
    int port = Integer.parseInt(args[0]);
    var storage = new StorageOptions().setFile("gossip-" + port + ".db");
    var gossip = new GossipOptions().setPort(port).setSeeds(List.of("127.0.0.1:7946"));
    var web = new WebOptions().setActions("token").setPort(port + 1000);

    Vertx vertx = Vertx.vertx();
    vertx.eventBus().localConsumer("gossip.members", event -> System.out.println(event.body()));
    vertx
        .deployVerticle(new StorageVerticle(storage))
        .compose(id -> vertx.deployVerticle(new GossipVerticle(gossip)))
        .compose(id -> vertx.deployVerticle(new WebVerticle(web)))
        .onFailure(Throwable::printStackTrace)
        .onFailure(cause -> vertx.close());
  }
}
