package io.gossip.shareddata;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.bus.internal.SnapshotRequest;
import io.gossip.integration.cluster.PostgresAgreement;
import io.gossip.node.runtime.SharedDataAdmin;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.pgclient.PgBuilder;
import io.vertx.sqlclient.Pool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RaftAdminTest {
  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void close() {
    vertx.close().await();
  }

  @Test
  void otherBackendsAreRefused() {
    // The pool is never used, so it opens no connection.
    Pool pool = PgBuilder.pool().connectingTo("postgresql://127.0.0.1:1/none").using(vertx).build();
    SharedDataAdmin admin = new ExternalBackend(new PostgresAgreement(pool), () -> 0).admin(null);
    assertThat(admin.decommission().cause()).hasMessageContaining("stored in PostgreSQL");
    Throwable refusal = admin.snapshot(new SnapshotRequest("", false)).cause();
    assertThat(((ReplyException) refusal).failureCode()).isEqualTo(409);
    assertThat(refusal).hasMessageContaining("pg_dump");
  }
}
