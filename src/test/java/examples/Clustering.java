package examples;

import io.gossip.app.Gossip;
import io.gossip.client.GossipClient;
import io.gossip.client.Leadership;
import io.gossip.client.Mandate;
import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.integration.cluster.PostgresAgreement;
import io.gossip.storage.StorageOptions;
import io.gossip.web.WebOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.shareddata.SharedData;
import io.vertx.pgclient.PgBuilder;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.sqlclient.ClientBuilder;
import io.vertx.sqlclient.Pool;
import java.util.function.LongConsumer;

/** The examples of the cluster manager's features beyond the event bus. */
final class Clustering {
  private Clustering() {}

  static Future<Vertx> withDashboard(GossipClusterOptions clusterOptions, String file, int port) {
    // tag::relay[]
    clusterOptions
        .setStorage(new StorageOptions().setFile(file))
        .setWeb(new WebOptions().setPort(port));
    return Vertx.builder()
        .withClusterManager(new GossipClusterManager(clusterOptions))
        .buildClustered()
        .onSuccess(vertx -> GossipClient.create(vertx).group().onChange(System.out::println));
    // end::relay[]
  }

  static Leadership cron(Vertx vertx, LongConsumer start, Runnable stop) {
    return GossipClient.create(vertx)
        .leader("cron")
        .onChange(
            mandate -> {
              if (mandate.orElse(null) instanceof Mandate.Agreed agreed) {
                start.accept(agreed.fence()); // this node is the leader
              } else {
                stop.run(); // this node is not the leader
              }
            });
  }

  static Future<Vertx> withPostgres(
      GossipClusterOptions clusterOptions, VertxOptions vertxOptions, PgConnectOptions database) {
    // tag::postgres[]
    GossipClusterManager manager =
        new GossipClusterManager(clusterOptions).agreement(new PostgresAgreement(database));
    return Vertx.builder().with(vertxOptions).withClusterManager(manager).buildClustered();
    // end::postgres[]
  }

  static Future<SharedData> memberWithPostgres(Vertx vertx, PgConnectOptions database) {
    // tag::member-postgres[]
    return Gossip.start(vertx, () -> new PostgresAgreement(database)).map(Gossip::sharedData);
    // end::member-postgres[]
  }

  static Future<SharedData> memberWithPool(Vertx vertx, PgConnectOptions database) {
    // tag::member-pool[]
    ClientBuilder<Pool> pool = PgBuilder.pool().connectingTo(database).using(vertx);
    return Gossip.start(vertx, () -> new PostgresAgreement(pool.build())).map(Gossip::sharedData);
    // end::member-pool[]
  }
}
