package io.gossip.interop;

import io.gossip.bus.PeerReads;
import io.gossip.client.GossipClient;
import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.storage.StorageOptions;
import io.gossip.storage.StorageVerticle;
import io.gossip.web.WebOptions;
import io.gossip.web.WebVerticle;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * A process of {@link NetworksIT}: the README's example or a clustered node, with default options
 * except for its name and seed. It prints one line for each command on its standard input.
 */
public final class NetworkMember {
  private final Vertx vertx;
  private final GossipClient client;
  private final List<JsonObject> failures = new CopyOnWriteArrayList<>();
  private final List<String> events = new CopyOnWriteArrayList<>();
  private final GossipClusterManager manager;

  private NetworkMember(Vertx vertx, GossipClusterManager manager) {
    this.vertx = vertx;
    this.manager = manager;
    client = GossipClient.create(vertx);
    client.onEvents(event -> events.add(event.name()));
    vertx
        .eventBus()
        .<JsonObject>localConsumer(
            "gossip.members",
            event -> {
              if (event.body().getString("type").equals("member-failed")) {
                failures.add(event.body());
              }
            });
  }

  /** Takes {@code example} or {@code clustered}, a name and a seed. */
  public static void main(String[] args) throws Exception {
    GossipOptions gossip =
        new GossipOptions()
            .setName(args[1])
            .setSeeds(List.of(args[2]))
            .setEncrypt(GossipOptions.NO_ENCRYPTION);
    NetworkMember member = args[0].equals("clustered") ? clustered(gossip) : example(gossip);
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      String[] words = (line + " ").split(" ", -1);
      System.out.println(
          member
              .execute(words[0], words[1])
              .timeout(5, TimeUnit.SECONDS)
              .map(String::valueOf)
              .otherwise(Throwable::toString)
              .await()
              .replace('\n', ' '));
    }
    System.exit(0);
  }

  private static NetworkMember example(GossipOptions gossip) {
    Vertx vertx = Vertx.vertx();
    NetworkMember member = new NetworkMember(vertx, null);
    vertx
        .deployVerticle(new StorageVerticle(new StorageOptions().setFile(gossip.getName() + ".db")))
        .compose(id -> vertx.deployVerticle(new GossipVerticle(gossip)))
        .compose(id -> vertx.deployVerticle(new WebVerticle(new WebOptions())))
        .await();
    return member;
  }

  private static NetworkMember clustered(GossipOptions gossip) {
    GossipClusterManager manager =
        new GossipClusterManager(
            new GossipClusterOptions().setGossip(gossip).setSharedData("memory").setExpectNodes(1));
    VertxOptions options = new VertxOptions();
    // By default, Vert.x takes up to 40 s to give up a connection to an address that is gone.
    options.getEventBusOptions().setClusterPingInterval(500).setClusterPingReplyInterval(2_000);
    Vertx vertx =
        Vertx.builder().with(options).withClusterManager(manager).buildClustered().await();
    vertx
        .eventBus()
        .consumer(gossip.getName(), request -> request.reply("reply of " + gossip.getName()))
        .completion()
        .await();
    return new NetworkMember(vertx, manager);
  }

  private Future<?> execute(String command, String argument) {
    return switch (command) {
      case "members" ->
          client
              .members()
              .map(
                  list ->
                      list.members().stream()
                          .map(m -> m.name() + " " + m.address() + " " + m.state().text())
                          .sorted()
                          .toList());
      case "notReady" -> client.stats().map(stats -> stats.getString("notReady", ""));
      case "problems" -> client.stats().map(stats -> stats.getValue("problems", ""));
      case "conflicts" ->
          client.stats().map(stats -> stats.getJsonObject("counters").getValue("conflicts", 0));
      case "monitored" ->
          client
              .self()
              .compose(self -> PeerReads.of(vertx).watches(self.name()))
              .map(ties -> ties.open());
      case "event" -> client.event(argument).map("sent");
      case "events" -> Future.succeededFuture(events);
      case "failures" ->
          Future.succeededFuture(
              failures.stream()
                  .filter(each -> each.getJsonObject("member").getString("name").equals(argument))
                  .toList());
      case "ready" -> manager.ready();
      case "request" -> vertx.eventBus().request(argument, "").map(reply -> reply.body());
      case "put" ->
          vertx
              .sharedData()
              .getClusterWideMap("map")
              .compose(map -> map.put("key", argument))
              .map("stored");
      case "get" -> vertx.sharedData().getClusterWideMap("map").compose(map -> map.get("key"));
      default -> Future.failedFuture("unknown command " + command);
    };
  }
}
