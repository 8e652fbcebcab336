package io.gossip.assembly;

import io.gossip.bus.internal.PeerStatus;
import io.vertx.core.Future;
import org.jspecify.annotations.NullMarked;

/** The peer of a {@link LocalMember}. Thread-safe; the futures complete on any thread. */
@NullMarked
public interface AttachedPeer {
  MemberCalls calls();

  /** See {@code GossipClient#inStep}. */
  Future<Void> inStep();

  Future<PeerStatus> status();

  /** Stops the peer without a leave, as a crash would. */
  Future<Void> abort();
}
