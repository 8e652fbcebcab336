package io.gossip.client;

import io.gossip.member.MemberEvent;

/** Receives changes to a peer's view. All calls are made sequentially on one context. */
public interface MemberFollower {
  /**
   * Called when the view is loaded: initially, after missed events, and after the peer restarts.
   */
  void listed(MemberView view);

  /** Called after an event has been applied to the view. Each event is delivered once, in order. */
  void changed(MemberEvent event, MemberView view);

  /**
   * Called when the list cannot be read because the peer is unavailable. The read is retried every
   * second, and immediately when the peer publishes an event.
   */
  default void lost(Throwable why) {}
}
