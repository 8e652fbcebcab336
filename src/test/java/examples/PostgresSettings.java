package examples;

import io.gossip.integration.cluster.PostgresAgreement;
import io.vertx.core.Handler;
import io.vertx.pgclient.PgConnectOptions;

/** Configures the PostgreSQL backend. */
final class PostgresSettings {
  private PostgresSettings() {}

  static PostgresAgreement configure(PgConnectOptions database, Handler<String> stopWork) {
    // tag::settings[]
    return new PostgresAgreement(database)
        .leaseMillis(60_000) // Keep locks during a database failover.
        .timeoutMillis(10_000)
        .onLockLost(name -> stopWork.handle(name));
    // end::settings[]
  }
}
