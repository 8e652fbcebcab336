package io.gossip.integration.cluster;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gossip.OnOldestVertx;
import io.gossip.Slow;
import io.gossip.integration.cluster.eventbus.BusProbe;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The silent node's peer is blocked while its event bus still works, so that each reply shows where
 * a request went. Run on the oldest Vert.x, this also checks how Vert.x applies the weights.
 */
@Timeout(120)
@OnOldestVertx
@Slow
class RoutingTest {
  private final Managers managers = new Managers();
  private final List<Vertx> nodes = new ArrayList<>();
  private final Set<String> published = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Void> unblock = new CompletableFuture<>();

  @AfterEach
  void close() throws Exception {
    unblock.complete(null);
    Future.join(nodes.stream().map(Vertx::close).toList()).await(30, SECONDS);
  }

  /** Slow probes keep the failure detector out of the test. */
  private GossipClusterManager manager(int maxAvoidedPercent) {
    GossipClusterOptions options = managers.options().setMaxAvoidedPercent(maxAvoidedPercent);
    return new GossipClusterManager(
        options.setGossip(options.getGossip().setProbeIntervalMillis(60_000L)));
  }

  private Vertx start(GossipClusterManager manager) throws Exception {
    Vertx vertx = Managers.start(manager, new VertxOptions()).await(30, SECONDS);
    nodes.add(vertx);
    return vertx;
  }

  private Vertx consumer(GossipClusterManager manager, String name) throws Exception {
    Vertx vertx = start(manager);
    vertx
        .eventBus()
        .consumer(
            "work",
            message -> {
              if (message.isSend()) {
                message.reply(name);
              } else {
                published.add(name);
              }
            })
        .completion()
        .await(30, SECONDS);
    return vertx;
  }

  private static Future<Set<Object>> responders(Vertx sender) {
    return Future.all(
            IntStream.range(0, 200)
                .mapToObj(i -> sender.eventBus().request("work", i).map(reply -> reply.body()))
                .toList())
        .map(all -> Set.copyOf(all.list()));
  }

  private static Future<JsonObject> statsWhileSending(Vertx sender, GossipClusterManager manager) {
    return responders(sender).compose(sent -> Managers.nodeOf(manager).stats());
  }

  private static long acks(JsonObject stats) {
    return stats.getJsonObject("counters").getLong("messages.in.ack", 0L);
  }

  @Test
  void requestsAvoidASilentNodeUntilTheBusReachesItAndPublishDoesNot() throws Exception {
    GossipClusterManager manager = manager(50);
    GossipClusterManager silentManager = manager(50);
    Vertx sender = start(manager);
    Vertx silent = consumer(silentManager, "silent");
    consumer(manager(50), "healthy");
    Promise<Void> probed = Promise.promise();
    Promise<Void> busRecovered = Promise.promise();
    silent
        .eventBus()
        .addInboundInterceptor(
            delivery -> {
              if (BusProbe.isAddress(delivery.message().address())) {
                probed.tryComplete();
                busRecovered.future().onComplete(now -> delivery.next());
              } else {
                delivery.next();
              }
            });
    long before = acks(Managers.nodeOf(manager).stats().await(30, SECONDS));
    Waiting.until(
        sender, 30, () -> statsWhileSending(sender, manager), stats -> acks(stats) > before + 10);

    Managers.peerVertxOf(silentManager).runOnContext(blocked -> unblock.join());
    JsonArray names = JsonArray.of(Managers.nodeOf(silentManager).name());
    JsonObject stats =
        Waiting.until(
            sender,
            30,
            () -> statsWhileSending(sender, manager),
            each -> names.equals(each.getJsonArray("avoided")));
    assertEquals(1, stats.getJsonObject("gauges").getInteger("routing.avoided"));
    assertEquals(Set.of("healthy"), responders(sender).await(30, SECONDS));
    sender.eventBus().publish("work", "news");
    Waiting.until(sender, 30, () -> Future.succeededFuture(published.size()), count -> count == 2);

    unblock.complete(null);
    Waiting.until(sender, 30, () -> responders(sender), any -> probed.future().isComplete());
    assertEquals(Set.of("healthy"), responders(sender).await(30, SECONDS));

    busRecovered.complete();
    Waiting.until(sender, 30, () -> responders(sender), Set.of("healthy", "silent")::equals);
    Waiting.until(
        sender, 30, Managers.nodeOf(manager)::stats, each -> !each.containsKey("avoided"));
  }

  @Test
  void zeroPercentDisablesAvoidance() throws Exception {
    GossipClusterManager manager = manager(0);
    Vertx sender = start(manager);
    GossipClusterManager silentManager = manager(0);
    consumer(silentManager, "silent");
    consumer(manager(0), "healthy");
    responders(sender).await(30, SECONDS);
    sender.timer(500).await(30, SECONDS);

    Managers.peerVertxOf(silentManager).runOnContext(blocked -> unblock.join());
    sender.timer(1_500).await(30, SECONDS);

    assertEquals(Set.of("healthy", "silent"), responders(sender).await(30, SECONDS));
    assertFalse(Managers.nodeOf(manager).stats().await(30, SECONDS).containsKey("avoided"));
  }
}
