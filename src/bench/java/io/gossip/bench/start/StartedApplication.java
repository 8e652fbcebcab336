package io.gossip.bench.start;

import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.storage.StorageOptions;
import io.gossip.storage.StorageVerticle;
import io.gossip.web.WebOptions;
import io.gossip.web.WebVerticle;
import io.vertx.core.Vertx;

/** Deploys the three verticles as the README does, and prints the CPU time that they take. */
public final class StartedApplication {
  private StartedApplication() {}

  /** The argument is the database file. */
  public static void main(String[] args) throws Exception {
    TimedStart start = new TimedStart();
    Vertx vertx = start.vertx;
    vertx.deployVerticle(new StorageVerticle(new StorageOptions().setFile(args[0]))).await();
    start.storeOpened();
    vertx.deployVerticle(new GossipVerticle(new GossipOptions().setHost(TimedStart.HOST))).await();
    vertx.deployVerticle(new WebVerticle(new WebOptions().setPort(TimedStart.WEB_PORT))).await();
    start.finish();
  }
}
