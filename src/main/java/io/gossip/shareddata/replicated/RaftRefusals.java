package io.gossip.shareddata.replicated;

import io.gossip.bus.MessageHeard;
import io.gossip.bus.internal.ClusterMessage;
import io.gossip.bus.internal.JsonEnvelope;
import io.gossip.member.Bytes;
import io.gossip.member.MemberEvent;
import io.gossip.monitoring.Monitoring;
import io.gossip.shareddata.calls.ObservedCalls;
import io.gossip.shareddata.nodes.ClusterNodes;
import io.gossip.shareddata.nodes.FeatureLevel;
import io.gossip.shareddata.raft.Consensus;
import io.vertx.core.Future;
import org.jspecify.annotations.Nullable;

/**
 * The role of a node with another backend than Raft, or none. It refuses every Raft message, so
 * that no other node waits for its response.
 */
public final class RaftRefusals implements RaftRole {
  private final RaftPeer peer;
  private final RaftSender sender;
  private @Nullable String self;

  public RaftRefusals(RaftPeer peer, ClusterNodes nodes) {
    this.peer = peer;
    this.sender = new RaftSender(peer, nodes);
  }

  @Override
  public Future<Void> joined(String id) {
    self = id;
    peer.onLinkMessage((member, _) -> refuse(member));
    return Future.succeededFuture();
  }

  /** Describes the node as a client, so that others do not count it towards {@code expectNodes}. */
  @Override
  public Bytes describe(Bytes description) {
    return ReplicaIds.asClient(FeatureLevel.addTo(description));
  }

  @Override
  public Runnable report(ObservedCalls calls, Monitoring monitoring) {
    CallsCheck check = new CallsCheck();
    return new ProblemReporter(peer, calls)
        .start(monitoring, outcomes -> check.next(outcomes, peer.now(), peer.name()));
  }

  @Override
  public Future<Void> close() {
    return Future.succeededFuture();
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
      sender.send(member, Consensus.unable(self), _ -> {});
    }
  }
}
