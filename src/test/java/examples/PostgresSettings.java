package examples;

import io.gossip.integration.cluster.PostgresAgreement;
import io.vertx.core.Handler;
import io.vertx.sqlclient.Pool;

/** Configures the PostgreSQL backend. */
final class PostgresSettings {
  private PostgresSettings() {}

  static PostgresAgreement configure(Pool pool, Handler<String> stopWork) {
    // tag::settings[]
    return new PostgresAgreement(pool)
        .leaseMillis(60_000) // Keep locks during a database failover.
        .timeoutMillis(10_000)
        .onLockLost(name -> stopWork.handle(name));
    // end::settings[]
  }
}
