package io.gossip.soak;

import io.gossip.client.GossipClient;
import io.gossip.harness.Application;
import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/**
 * The application under test: a clustered Vert.x that runs the commands of {@link NodeProcess}. It
 * also runs on released jars, so it must not link against newer API.
 */
public final class SoakNode {
  /** The option that holds the address of a database for the shared data, instead of Raft. */
  static final String POSTGRES = "postgres";

  private final Vertx vertx;
  private final GossipClusterManager manager;
  private final DataCommands data;
  private Services services;
  private Accounts accounts;

  private SoakNode(Vertx vertx, GossipClusterManager manager) {
    this.vertx = vertx;
    this.manager = manager;
    this.data = new DataCommands(vertx.sharedData());
  }

  public static void main(String[] args) {
    JsonObject options = new JsonObject(args[0]);
    JsonObject postgres = options.getJsonObject(POSTGRES);
    options.remove(POSTGRES);
    GossipClusterManager manager = new GossipClusterManager(new GossipClusterOptions(options));
    if (postgres != null) {
      manager.agreement(Accounts.sharedDataIn(postgres));
    }
    Application.run(
        manager,
        new VertxOptions(),
        vertx -> {
          vertx.deployVerticle(manager.relay()).await();
          Application.serve(vertx.getOrCreateContext(), new SoakNode(vertx, manager)::run);
        });
  }

  private Future<?> run(String command, JsonArray args) {
    return switch (command) {
      case "ready" -> manager.ready();
      case "decommission" -> manager.decommission();
      case "visit" -> VisitCounter.visit(vertx, args.getString(0));
      case "services" -> {
        services = new Services(vertx, args.getString(0), manager::getNodes);
        yield services.start();
      }
      case "load" -> {
        services.startLoad();
        yield Future.succeededFuture();
      }
      case "answers" -> Future.succeededFuture(services.answers());
      case "requests" -> services.requests(args.getLong(0), args.getLong(1));
      case "owners" -> services.owners();
      case "accounts" -> {
        accounts = new Accounts(args.getString(0), args.getJsonObject(1));
        yield vertx.deployVerticle(accounts);
      }
      case "journal" -> Future.succeededFuture(accounts.takeJournal());
      case "nodes" -> Future.succeededFuture(manager.getNodes().size());
      case "voting" ->
          GossipClient.create(vertx)
              .stats()
              .map(stats -> stats.getJsonObject("voting", new JsonObject()));
      case "heap" -> Future.succeededFuture(liveHeap());
      default -> data.run(command, args);
    };
  }

  private static long liveHeap() {
    System.gc();
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }
}
