package io.gossip;

import io.gossip.cli.Main;
import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Starts a durable node and two agents, and exits. {@code deploy/test.sh} puts the classes that
 * this loads into the CDS archive of {@link ChildJvm}.
 */
public final class TypicalStart {
  private static final int SECONDS = 120;

  private TypicalStart() {}

  /** Takes a directory for the node's data. */
  public static void main(String[] args) throws TimeoutException {
    JsonObject gossip = JsonObject.of("host", "127.0.0.1", "port", 0);
    JsonObject options =
        JsonObject.of(
            "gossip", gossip, "sharedData", "disk", "expectNodes", 1, "dataDirectory", args[0]);
    Vertx vertx =
        Vertx.builder()
            .withClusterManager(new GossipClusterManager(new GossipClusterOptions(options)))
            .buildClustered()
            .await(SECONDS, TimeUnit.SECONDS);
    try {
      vertx
          .eventBus()
          .consumer("echo", message -> message.reply(""))
          .completion()
          .compose(registered -> vertx.eventBus().request("echo", ""))
          .compose(reply -> vertx.sharedData().getAsyncMap("map"))
          .compose(map -> map.put("key", "value"))
          .await(SECONDS, TimeUnit.SECONDS);
    } finally {
      vertx.close().await(SECONDS, TimeUnit.SECONDS);
    }
    Main.main(new String[] {"warm-up"});
  }
}
