package io.gossip.bench.keyed;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.gossip.client.GossipClient;
import io.gossip.client.KeyedOptions;
import io.gossip.client.KeyedService;
import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;

/** The counters as a keyed service: plain with {@code GossipVerticle}, or exclusive with Raft. */
final class GossipCounters implements Counters {
  private static final String SERVICE = "counters";
  private static final int START_SECONDS = 120;

  private final KeyedService service;

  GossipCounters(MemberSetup setup, CounterStore store, boolean exclusive) throws Exception {
    GossipOptions gossip =
        new GossipOptions()
            .setName("member-" + setup.number())
            .setHost("127.0.0.1")
            .setPort(setup.port())
            .setStorage(false)
            .setSeeds(setup.first() ? List.of() : List.of("127.0.0.1:" + setup.seedPort()));
    Vertx vertx = exclusive ? clustered(setup, gossip) : plain(gossip);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> vertx.close().await()));
    service = GossipClient.create(vertx).keyed(SERVICE);
    if (setup.serves()) {
      vertx
          .deployVerticle(context -> serve(vertx, setup.number(), store, exclusive))
          .await(START_SECONDS, SECONDS);
      while (exclusive && !GossipClusterManager.of(vertx).ready().await()) {
        Thread.sleep(50);
      }
    }
  }

  private static Vertx plain(GossipOptions gossip) throws TimeoutException {
    Vertx vertx = Vertx.vertx();
    vertx.deployVerticle(new GossipVerticle(gossip)).await(START_SECONDS, SECONDS);
    return vertx;
  }

  private static Vertx clustered(MemberSetup setup, GossipOptions gossip) throws TimeoutException {
    GossipClusterOptions cluster =
        new GossipClusterOptions()
            .setGossip(gossip)
            .setSharedData("memory")
            .setExpectNodes(1)
            .setClient(!setup.serves());
    VertxOptions options = new VertxOptions();
    options.getEventBusOptions().setHost("127.0.0.1");
    return Vertx.builder()
        .with(options)
        .withClusterManager(new GossipClusterManager(cluster))
        .buildClustered()
        .await(START_SECONDS, SECONDS);
  }

  private static Future<?> serve(Vertx vertx, int server, CounterStore store, boolean exclusive) {
    return GossipClient.create(vertx)
        .keyed(SERVICE)
        .serve(
            new KeyedOptions().setExclusive(exclusive).setMaxActiveKeys(CounterStore.KEYS),
            key -> Future.succeededFuture(new long[] {store.load(key.key())}),
            (counter, request) -> {
              counter[0] += request.<Buffer>body().getInt(Integer.BYTES);
              return Future.succeededFuture(new Response(counter[0], server).encode());
            },
            (key, counter) -> {
              store.save(key.key(), counter[0]);
              return Future.succeededFuture();
            });
  }

  @Override
  public CompletionStage<Response> add(int key, int increment, int bytes, long timeoutMillis) {
    Buffer body = Buffer.buffer(new byte[bytes]).setInt(0, key).setInt(Integer.BYTES, increment);
    DeliveryOptions options = new DeliveryOptions().setSendTimeout(timeoutMillis);
    return service
        .<Long>request(Integer.toString(key), body, options)
        .map(Response::decode)
        .toCompletionStage();
  }

  /** The owner of a key depends only on the members, so keys reveal them without being pinned. */
  @Override
  public void awaitServers(int count) throws Exception {
    while (Load.owners(this, 100).values().stream().distinct().count() < count) {
      Thread.sleep(50);
    }
  }
}
