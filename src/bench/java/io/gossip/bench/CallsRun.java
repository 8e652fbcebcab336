package io.gossip.bench;

import io.gossip.bus.QueryRequest;
import io.gossip.client.GossipClient;
import io.gossip.client.LiveGroup;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Collects a figure from 30 members of one JVM, and prints the times of each call as JSON. */
public final class CallsRun {
  static final int CALLS = 11;
  private static final int MEMBERS = 30;
  private static final long SETTLE_MILLIS = 10_000;

  private CallsRun() {}

  /** Takes {@code query} or {@code requestAll}. */
  public static void main(String[] arguments) {
    Vertx vertx = Vertx.vertx();
    try {
      startMembers(vertx);
      GossipClient client = GossipClient.create(vertx, "member-0");
      LiveGroup group = client.group();
      vertx.timer(SETTLE_MILLIS).await();
      for (int call = 0; call < CALLS; call++) {
        System.out.println(time(arguments[0].equals("query"), client, group).encode());
      }
    } finally {
      vertx.close().await();
    }
  }

  private static void startMembers(Vertx vertx) {
    List<String> seeds = List.of();
    for (int i = 0; i < MEMBERS; i++) {
      String name = "member-" + i;
      GossipOptions options = new GossipOptions().setName(name).setAddress(name).setSeeds(seeds);
      GossipVerticle member =
          new GossipVerticle(options.setHost("127.0.0.1").setPort(0).setStorage(false));
      vertx.deployVerticle(member).await();
      seeds = i == 0 ? List.of("127.0.0.1:" + member.actualPort()) : seeds;
      JsonObject figure = JsonObject.of("sessions", i);
      GossipClient.create(vertx, name).onRequest("load", body -> Future.succeededFuture(figure));
    }
  }

  private static JsonObject time(boolean query, GossipClient client, LiveGroup group) {
    AtomicLong last = new AtomicLong();
    long start = System.nanoTime();
    long responses =
        query
            ? client
                .query(QueryRequest.of("load"), response -> last.set(System.nanoTime()))
                .await()
                .responses()
                .size()
            : group.requestAll("load", JsonObject.of()).await().values().stream()
                .filter(AsyncResult::succeeded)
                .count();
    long end = System.nanoTime();
    if (responses != MEMBERS) {
      throw new IllegalStateException(responses + " of " + MEMBERS + " members responded");
    }
    return JsonObject.of(
        "end", (end - start) / 1e6, "lastResponse", ((query ? last.get() : end) - start) / 1e6);
  }
}
