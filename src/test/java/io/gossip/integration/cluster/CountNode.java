package io.gossip.integration.cluster;

import io.gossip.harness.Application;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.Counter;
import java.util.concurrent.TimeUnit;

/** Answers {@code ready}, {@code add}, {@code get}, {@code lock}, or {@code voting}. */
public final class CountNode {
  private CountNode() {}

  public static void main(String[] arguments) throws Exception {
    GossipClusterManager manager = new GossipClusterManager();
    Vertx vertx =
        Vertx.builder()
            .with(
                new VertxOptions().setEventBusOptions(new EventBusOptions().setHost(arguments[0])))
            .withClusterManager(manager)
            .buildClustered()
            .await(60, TimeUnit.SECONDS);
    vertx.deployVerticle(manager.relay()).await(20, TimeUnit.SECONDS);
    Counter counter = vertx.sharedData().getCounter("c").await();
    Application.serve(
        vertx.getOrCreateContext(),
        (command, none) -> {
          Future<?> answer =
              switch (command) {
                case "ready" -> Future.succeededFuture("ready");
                case "add" -> counter.incrementAndGet();
                case "get" -> counter.get();
                case "lock" -> vertx.sharedData().getLockWithTimeout("l", 1_000).map("held");
                default ->
                    vertx
                        .eventBus()
                        .<JsonObject>request("gossip.stats", new JsonObject())
                        .map(stats -> stats.body().getJsonObject("voting", new JsonObject()));
              };
          return answer
              .map(String::valueOf)
              .otherwise(problem -> "! " + problem.getMessage())
              .timeout(30, TimeUnit.SECONDS);
        });
    System.exit(0);
  }
}
