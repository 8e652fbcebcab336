package examples;

import io.gossip.app.Gossip;
import io.gossip.harness.Application;
import io.gossip.integration.cluster.PostgresAgreement;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.pgclient.PgBuilder;
import io.vertx.pgclient.PgConnectOptions;

/**
 * Runs four instances of {@link Chat} until SIGTERM, and answers any command with its statistics.
 */
final class ChatProcess {
  private ChatProcess() {}

  /** The argument is the verticle's configuration. With {@code database}, it uses PostgreSQL. */
  public static void main(String[] arguments) {
    JsonObject config = new JsonObject(arguments[0]);
    Vertx vertx = Vertx.vertx();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> vertx.close().await()));
    if (config.containsKey("database")) {
      var database = new PgConnectOptions(config.getJsonObject("database"));
      var pool = PgBuilder.pool().connectingTo(database).using(vertx);
      Gossip.start(vertx, () -> new PostgresAgreement(pool.build())).await();
    }
    var options = new DeploymentOptions().setConfig(config).setInstances(ThreeMembers.INSTANCES);
    vertx.deployVerticle(Chat::new, options).await();
    Gossip gossip = Gossip.start(vertx).await();
    Application.serve(vertx.getOrCreateContext(), (_, _) -> gossip.client().stats());
    Runtime.getRuntime().halt(1);
  }
}
