package io.gossip.integration.cluster.eventbus;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.gossip.shareddata.nodes.InnerPeer;
import io.vertx.core.Future;
import io.vertx.core.spi.cluster.NodeInfo;
import org.jspecify.annotations.NullMarked;

/**
 * Fetches the event bus endpoint of a node that is a member but not listed yet. When two groups of
 * running nodes merge, as with new seeds, a request can arrive seconds before the state of its
 * sender, and Vert.x would drop the reply.
 */
@NullMarked
public final class NodeLookup {
  private static final long ATTEMPT_MILLIS = 500;
  private static final int ATTEMPTS = 20;
  private static final long PAUSE_MILLIS = 50;

  private NodeLookup() {}

  /** Fails at once if the node cannot appear, and otherwise after about ten seconds at most. */
  public static Future<NodeInfo> find(InnerPeer peer, BusNodes nodes, String id) {
    return find(peer, nodes, id, ATTEMPTS);
  }

  private static Future<NodeInfo> find(InnerPeer peer, BusNodes nodes, String id, int left) {
    NodeInfo info = nodes.info(id);
    if (info != null) {
      return Future.succeededFuture(info);
    }
    if (left == 0 || !nodes.mayAppear(id)) {
      return Future.failedFuture(
          "Cannot get the node info of " + id + ": the node is unknown, has left or has failed");
    }
    // The member that is asked may lack that state too.
    return peer.call(
            () ->
                peer.node()
                    .inStep()
                    .timeout(ATTEMPT_MILLIS, MILLISECONDS)
                    .transform(asked -> peer.vertx().timer(PAUSE_MILLIS)))
        .compose(paused -> find(peer, nodes, id, left - 1));
  }
}
