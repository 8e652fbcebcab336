package io.gossip.node.runtime;

import java.util.concurrent.CompletableFuture;

/** Cuts a peer off from the network by blocking its event loop. */
public final class BlockedPeers {
  private BlockedPeers() {}

  /** The peer neither sends nor receives until the future completes. */
  public static void block(GossipNode peer, CompletableFuture<?> until) {
    peer.context().runOnContext(now -> until.join());
  }
}
