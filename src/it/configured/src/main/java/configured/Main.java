package configured;

import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.storage.StorageOptions;
import io.gossip.storage.StorageVerticle;
import io.gossip.web.WebOptions;
import io.gossip.web.WebVerticle;
import io.vertx.core.Vertx;
import java.util.List;

/**
 * One member. Its arguments are its name, its setup ({@code sqlite}, {@code file} or {@code
 * clustered}), the ports of its peer, dashboard and shop, and its seeds. The member named {@code
 * configured} applies the {@link Settings}.
 */
public final class Main {
  private Main() {}

  public static void main(String[] args) throws InterruptedException {
    String name = args[0];
    boolean configured = name.equals("configured");
    boolean clustered = args[1].equals("clustered");
    if (configured) {
      Settings.applyToJvm();
    }
    StorageOptions storage =
        new StorageOptions().setKind(clustered ? "sqlite" : args[1]).setFile(name + ".db");
    GossipOptions options =
        new GossipOptions()
            .setName(name)
            .setHost("127.0.0.1")
            .setPort(Integer.parseInt(args[2]))
            .setKeyring("keyring.json")
            .setSeeds(List.of(args).subList(5, args.length));
    WebOptions web = new WebOptions().setPort(Integer.parseInt(args[3]));

    Vertx vertx =
        clustered
            ? join(
                new GossipClusterOptions()
                    .setGossip(options)
                    .setStorage(storage)
                    .setWeb(web)
                    .setSharedData("disk")
                    .setExpectNodes(1)
                    .setDataDirectory(name))
            : Vertx.vertx();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> vertx.close().await()));
    if (configured) {
      Settings.applyTo(vertx);
    }
    if (!clustered) {
      vertx.deployVerticle(new StorageVerticle(storage)).await();
      vertx.deployVerticle(new GossipVerticle(options)).await();
      vertx.deployVerticle(new WebVerticle(web)).await();
    }
    vertx.deployVerticle(new Shop(name, Integer.parseInt(args[4]))).await();
  }

  private static Vertx join(GossipClusterOptions clusterOptions) {
    return Vertx.builder()
        .withClusterManager(new GossipClusterManager(clusterOptions))
        .buildClustered()
        .await();
  }
}
