package io.gossip.shareddata;

import io.gossip.bus.MessageHeard;
import io.gossip.bus.internal.ClusterMessage;
import io.gossip.bus.internal.JsonEnvelope;
import io.gossip.member.MemberEvent;
import io.gossip.node.runtime.NodeListener;
import io.gossip.raft.Consensus;
import io.gossip.raft.model.Host;
import io.gossip.shareddata.replicated.RaftPeer;
import org.jspecify.annotations.Nullable;

/**
 * Refuses every Raft message on a node that does not run Raft, so that no other node waits for its
 * response. Used on the peer's event loop.
 */
final class RaftRefusals implements NodeListener {
  private final RaftPeer peer;
  private final Host sender;
  private @Nullable String self;

  RaftRefusals(RaftPeer peer, Host sender) {
    this.peer = peer;
    this.sender = sender;
  }

  void joined(String id) {
    self = id;
    peer.onLinkMessage((member, _) -> refuse(member));
  }

  @Override
  public void changed(MemberEvent event) {}

  @Override
  public void delivered(MessageHeard message) {
    if (ClusterMessage.is(message.payload()) && !JsonEnvelope.isAny(message.payload())) {
      refuse(message.from());
    }
  }

  private void refuse(String member) {
    if (self != null) {
      sender.send(member, Consensus.unable(self));
    }
  }
}
