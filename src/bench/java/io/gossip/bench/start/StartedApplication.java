package io.gossip.bench.start;

import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.storage.StorageOptions;
import io.gossip.storage.StorageVerticle;
import io.gossip.web.WebOptions;
import io.gossip.web.WebVerticle;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;

/** Deploys the three verticles as the README does, and prints the CPU time that they take. */
public final class StartedApplication {
  /** Work that a verticle defers until after its deployment must count too. */
  private static final long SETTLE_MILLIS = 1_500;

  private StartedApplication() {}

  /** The argument is the database file. */
  public static void main(String[] args) throws InterruptedException {
    Vertx vertx = Vertx.vertx();
    vertx.deployVerticle(context -> Future.succeededFuture()).await();
    long before = cpuMillis();
    vertx.deployVerticle(new StorageVerticle(new StorageOptions().setFile(args[0]))).await();
    long store = cpuMillis() - before;
    vertx.deployVerticle(new GossipVerticle(new GossipOptions().setHost("127.0.0.1"))).await();
    vertx.deployVerticle(new WebVerticle(new WebOptions())).await();
    Thread.sleep(SETTLE_MILLIS);
    long all = cpuMillis() - before;
    vertx.close().await();
    System.out.println(JsonObject.of("vertx", before, "store", store, "all", all).encode());
  }

  private static long cpuMillis() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
  }
}
