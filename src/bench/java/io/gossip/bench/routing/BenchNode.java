package io.gossip.bench.routing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LocalBus;
import io.gossip.harness.Application;
import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.node.GossipOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * One process of {@link RoutingBench}: the sender or a consumer. It reports on standard output, and
 * shuts down in an orderly way on SIGTERM.
 */
public final class BenchNode {
  static final String SENDER = "sender";
  static final int TIMEOUT_MILLIS = 2_000;
  static final int REQUESTS_PER_SECOND = 500;

  private static final String ADDRESS = "work";
  private static final int REPORT_MILLIS = 100;

  private BenchNode() {}

  /** Arguments: manager, name, own IP address, seed IP address, event bus ping interval or 0. */
  public static void main(String[] args) throws Exception {
    String name = args[1];
    boolean gossip = args[0].equals("gossip");
    EventBusOptions bus = new EventBusOptions().setHost(args[2]);
    int pingMillis = Integer.parseInt(args[4]);
    if (pingMillis > 0) {
      bus.setClusterPingInterval(pingMillis).setClusterPingReplyInterval(pingMillis);
      // Vert.x closes a connection only after all its data has entered the socket buffer.
      bus.setSendBufferSize(1024 * 1024);
    }
    Application.run(
        gossip ? gossip(name, args[2], args[3]) : hazelcast(args[3]),
        new VertxOptions().setEventBusOptions(bus),
        vertx -> run(vertx, name, gossip));
  }

  private static void run(Vertx vertx, String name, boolean gossip) {
    if (name.equals(SENDER)) {
      vertx.runOnContext(now -> send(vertx));
      if (gossip) {
        vertx.setPeriodic(500, due -> reportAvoidance(vertx));
      }
    } else {
      vertx
          .deployVerticle(
              context -> vertx.eventBus().consumer(ADDRESS, each -> each.reply(name)).completion())
          .await();
    }
    System.out.println("{}");
    Application.serve(
        vertx.getOrCreateContext(),
        (command, args) -> Future.failedFuture("Unknown command: " + command));
  }

  private static ClusterManager gossip(String name, String host, String seed) {
    GossipOptions options =
        new GossipOptions()
            .setName(name)
            .setHost(host)
            .setEncrypt(GossipOptions.NO_ENCRYPTION)
            .setStorage(false);
    if (!host.equals(seed)) {
      options.setSeeds(List.of(seed + ":7946"));
    }
    return new GossipClusterManager(
        new GossipClusterOptions().setGossip(options).setSharedData("off"));
  }

  /**
   * The configuration of vertx-hazelcast, with a seed instead of multicast. A silent member is
   * removed after 5 s instead of 60 s, and looks for its cluster every 2 s instead of after
   * minutes.
   */
  private static ClusterManager hazelcast(String seed) throws IOException {
    String network =
        """
        <network><join><auto-detection enabled="false"/><multicast enabled="false"/>
        <tcp-ip enabled="true"><member>%s:5701</member></tcp-ip></join>
        <interfaces enabled="true"><interface>198.19.*.*</interface></interfaces></network>
        """
            .formatted(seed);
    Path file = Files.createTempFile("hazelcast", ".xml");
    file.toFile().deleteOnExit();
    try (InputStream defaults = BenchNode.class.getResourceAsStream("/default-cluster.xml")) {
      String xml =
          new String(
              Objects.requireNonNull(defaults, "vertx-hazelcast is not on the class path")
                  .readAllBytes(),
              UTF_8);
      Files.writeString(
          file,
          xml.replaceAll("(?s)<network>.*</network>", "")
              .replace("</hazelcast>", network + "</hazelcast>"));
    }
    System.setProperty("vertx.hazelcast.config", file.toString());
    System.setProperty("hazelcast.phone.home.enabled", "false");
    // Its own hook would stop the member before Vert.x has closed in an orderly way.
    System.setProperty("hazelcast.shutdownhook.enabled", "false");
    System.setProperty("hazelcast.wait.seconds.before.join", "0");
    System.setProperty("hazelcast.heartbeat.interval.seconds", "1");
    System.setProperty("hazelcast.max.no.heartbeat.seconds", "5");
    System.setProperty("hazelcast.merge.first.run.delay.seconds", "2");
    System.setProperty("hazelcast.merge.next.run.delay.seconds", "2");
    return new HazelcastClusterManager();
  }

  /** Sends at a fixed rate, and catches up after a delay. Reports when each request was sent. */
  private static void send(Vertx vertx) {
    DeliveryOptions options = new DeliveryOptions().setSendTimeout(TIMEOUT_MILLIS);
    Map<Object, Long> reportedAt = new HashMap<>();
    long start = System.currentTimeMillis();
    long[] sent = {0};
    vertx.setPeriodic(
        2,
        due -> {
          long now = System.currentTimeMillis();
          for (; sent[0] < (now - start) * REQUESTS_PER_SECOND / 1_000; sent[0]++) {
            vertx
                .eventBus()
                .request(ADDRESS, "ping", options)
                .onComplete(
                    reply -> {
                      if (now - reportedAt.getOrDefault(reply.body(), 0L) >= REPORT_MILLIS) {
                        reportedAt.put(reply.body(), now);
                        System.out.println("answered " + now + " " + reply.body());
                      }
                    },
                    cause -> System.out.println("failed " + now));
          }
        });
  }

  private static void reportAvoidance(Vertx vertx) {
    new LocalBus(vertx)
        .request(Addresses.DEFAULT.stats(), new JsonObject())
        .onSuccess(
            stats ->
                System.out.println(
                    "avoidances "
                        + System.currentTimeMillis()
                        + " "
                        + stats.getJsonObject("counters").getLong("routing.avoidances", 0L)));
  }
}
