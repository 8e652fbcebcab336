package io.gossip.node.runtime;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.assembly.LocalMember;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ServicePeerTest {
  @AutoClose private final LoopbackPeers peers = new LoopbackPeers();

  @Test
  void theSeedSearchHasEndedWhenTheCatchUpCompletes() throws Exception {
    String seed = "127.0.0.1:" + peers.start("a").actualPort();
    GossipVerticle joiner = new GossipVerticle(LoopbackPeers.quick("b").setSeeds(List.of(seed)));
    Promise<Boolean> searching = Promise.promise();
    // The peer's own event precedes the join. A caller on the peer's thread receives its result
    // at once, which is as early as a service on another thread can.
    NodeListener caller =
        event -> {
          if (event.seq() == 1) {
            LocalMember member = LocalMember.of(peers.vertx(), "b");
            searchesAfterCatchUp(new ServicePeer(LoopbackPeers.nodeOf(joiner), member))
                .onComplete(searching);
          }
        };

    peers.vertx().deployVerticle(new ExtendedPeer(joiner, List.of(caller))).await(10, SECONDS);

    assertThat(searching.future().await(10, SECONDS)).isFalse();
  }

  private static Future<Boolean> searchesAfterCatchUp(ServicePeer peer) {
    return peer.catchUp().map(_ -> peer.seedSearch().open());
  }
}
