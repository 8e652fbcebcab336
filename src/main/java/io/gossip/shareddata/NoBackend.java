package io.gossip.shareddata;

import io.gossip.integration.cluster.Agreement;
import io.gossip.node.runtime.SharedDataAdmin;
import io.gossip.shareddata.nodes.InnerPeer;
import io.vertx.core.Future;
import io.vertx.core.shareddata.Lock;
import org.jspecify.annotations.Nullable;

/**
 * A node that has neither Raft nor an agreement of the application.
 *
 * @param remedy what the application must do for Raft to run
 */
record NoBackend(String remedy) implements Backend {
  @Override
  public String name() {
    return "none";
  }

  @Override
  public @Nullable Agreement agreement() {
    return null;
  }

  @Override
  public Future<Lock> lockWithin(String name, long timeoutMillis) {
    return Future.failedFuture(new UnsupportedOperationException(DataNode.REMEDY));
  }

  @Override
  public SharedDataAdmin admin(InnerPeer peer) {
    return SharedDataAdmin.refusing("this node has no shared data; " + remedy);
  }

  @Override
  public Future<Void> leave(long handoverMillis) {
    return Future.succeededFuture();
  }
}
