package io.gossip.integration.cluster;

import io.gossip.harness.Application;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.spi.cluster.RegistrationInfo;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A clustered Vert.x process for tests that kill or isolate it. It reads its {@link ConfigFile},
 * replies to {@code here} with its name, and sends a request to each address that it gets as a
 * command. For the command {@link #ID} it returns its node ID, and for {@link #CONSUMERS} the IDs
 * of the nodes that consume {@code all}.
 */
public final class BusNode {
  public static final String ID = "?id";
  public static final String CONSUMERS = "?consumers";

  private BusNode() {}

  /** The argument is its name. */
  public static void main(String[] arguments) throws Exception {
    String name = arguments[0];
    GossipClusterManager manager = new GossipClusterManager();
    Vertx vertx =
        Vertx.builder()
            .with(new VertxOptions().setEventLoopPoolSize(1).setWorkerPoolSize(1))
            .withClusterManager(manager)
            .buildClustered()
            .await(60, TimeUnit.SECONDS);
    for (String address : new String[] {"all", name}) {
      vertx
          .eventBus()
          .consumer(address, question -> question.reply(name))
          .completion()
          .await(20, TimeUnit.SECONDS);
    }
    Application.serve(
        vertx.getOrCreateContext(),
        (command, none) ->
            answer(vertx, manager, command).otherwise(problem -> "! " + problem.getMessage()));
    System.exit(0);
  }

  private static Future<String> answer(Vertx vertx, GossipClusterManager manager, String command) {
    return switch (command) {
      case "ready" -> Future.succeededFuture("ready");
      case ID -> Future.succeededFuture(manager.getNodeId());
      case CONSUMERS ->
          Future.<List<RegistrationInfo>>future(found -> manager.getRegistrations("all", found))
              .map(
                  all ->
                      all.stream()
                          .map(RegistrationInfo::nodeId)
                          .distinct()
                          .sorted()
                          .toList()
                          .toString());
      default ->
          vertx
              .eventBus()
              .<String>request(command, "", new DeliveryOptions().setSendTimeout(2_000))
              .map(Message::body);
    };
  }
}
