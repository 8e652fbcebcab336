package io.gossip.shareddata.replicated;

import io.gossip.bus.internal.ClusterMessage;
import io.gossip.shareddata.nodes.ClusterNodes;
import io.gossip.shareddata.raft.message.Fragments;
import io.gossip.shareddata.raft.model.ByteWriter;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends a Raft message on the link to a member, or as gossip messages while there is no link. */
record RaftSender(RaftPeer peer, ClusterNodes nodes) {
  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");

  void send(String member, ByteWriter message, Consumer<Throwable> failed) {
    // A member accepts links once it is a node, which its description shows.
    boolean acceptsLinks = member.equals(peer.name()) || nodes.featureLevel(member) > 0;
    for (ByteWriter part : Fragments.of(message, peer.random().nextLong())) {
      if (!acceptsLinks || !peer.sendOnLink(member, part)) {
        peer.sendMessage(member, ClusterMessage.payload(part.done()))
            .onFailure(
                cause -> {
                  LOG.debug("Cannot send to {}: {}", member, cause.getMessage());
                  failed.accept(cause);
                });
      }
    }
  }
}
