package io.gossip.core.peer;

import java.util.List;

/**
 * Whether a peer and its cluster have the same view, as far as the peer knows.
 *
 * @param differing the members that last reported a different view
 * @param unheard the members whose view is unknown because they do not respond
 * @param why one line with the reason for the disagreement; empty if there is none
 */
public record ViewAgreement(List<String> differing, List<String> unheard, String why) {
  public ViewAgreement {
    differing = List.copyOf(differing);
    unheard = List.copyOf(unheard);
  }

  /** Whether the peer is in contact with the cluster, and all peers report the same view. */
  public boolean agreed() {
    return why.isEmpty();
  }
}
