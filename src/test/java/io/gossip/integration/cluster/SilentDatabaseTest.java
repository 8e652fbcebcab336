package io.gossip.integration.cluster;

import io.gossip.Slow;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.pgclient.PgBuilder;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.sqlclient.Pool;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A database that accepts connections and never responds, as during a failover. */
@Slow
@Timeout(60)
class SilentDatabaseTest {
  @Test
  void doesNotKeepANodeFromLeaving() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      PgConnectOptions database =
          new PgConnectOptions()
              .setHost("127.0.0.1")
              .setPort(silent.getLocalPort())
              .setDatabase("none")
              .setUser("nobody");
      Pool pool = PgBuilder.pool().connectingTo(database).build();
      GossipClusterManager manager = new Managers().next(new PostgresAgreement(pool));
      Vertx vertx = Managers.start(manager, new VertxOptions()).await(20, TimeUnit.SECONDS);
      vertx.close().await(20, TimeUnit.SECONDS);
    }
  }
}
