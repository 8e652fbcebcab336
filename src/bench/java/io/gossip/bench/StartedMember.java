package io.gossip.bench;

import static io.gossip.bench.ClusterNodes.millisSince;

import io.gossip.app.Gossip;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.Counter;

/** Starts a member, prints how long that took, and runs until its input ends. */
public final class StartedMember {
  /** Work that is deferred until after the start must count towards the memory. */
  private static final long REST_MILLIS = 2_000;

  private StartedMember() {}

  /** The argument is the member's configuration. */
  public static void main(String[] args) throws Exception {
    Thread.currentThread().setUncaughtExceptionHandler(ClusterRun::fail);
    JsonObject config = new JsonObject(args[0]);
    Vertx vertx = Vertx.vertx();
    vertx.deployVerticle(context -> Future.succeededFuture()).await();

    long begun = System.nanoTime();
    Gossip gossip = Gossip.start(vertx, config).await();
    JsonObject times = JsonObject.of("Start, ms", millisSince(begun));
    if (config.containsKey("sharedData")) {
      begun = System.nanoTime();
      gossip.sharedData().getCounter("first").compose(Counter::incrementAndGet).await();
      times.put("First write, ms", millisSince(begun));
    }
    Thread.sleep(REST_MILLIS);
    System.out.println(times.encode());
    System.in.readAllBytes();
    System.exit(0);
  }
}
