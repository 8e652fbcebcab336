package io.gossip.shareddata;

import io.gossip.integration.cluster.Agreement;
import io.gossip.integration.cluster.PostgresAgreement;
import io.gossip.node.runtime.SharedDataAdmin;
import io.gossip.shareddata.nodes.InnerPeer;
import io.vertx.core.Future;

/** An agreement that the application has passed, which keeps the data outside the nodes. */
record ExternalBackend(Agreement agreement) implements Backend {
  @Override
  public String name() {
    return agreement instanceof PostgresAgreement ? "postgresql" : "custom";
  }

  @Override
  public SharedDataAdmin admin(InnerPeer peer) {
    return SharedDataAdmin.refusing(
        agreement instanceof PostgresAgreement
            ? "shared data is stored in PostgreSQL, not on the nodes. Back it up with pg_dump; nodes can be stopped at any time"
            : "shared data is stored by the application's own Agreement, not in Raft");
  }

  @Override
  public Future<Void> leave(long handoverMillis) {
    return agreement.leave();
  }
}
