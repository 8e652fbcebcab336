package io.gossip.shareddata.replicated;

import io.gossip.bus.internal.VertxNode;
import io.gossip.member.internal.PeerProblems;
import io.gossip.member.internal.Problem;
import io.gossip.shareddata.nodes.ClusterNodes;
import io.gossip.shareddata.nodes.FeatureLevel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the present nodes below {@link FeatureLevel#SUPPORTED}, beside which a node must not use
 * Raft. Their replicas could derive other data from the same log, and a node that ignored them
 * could create a second group.
 */
final class OutdatedNodes {
  private static final int MAX_NAMED = 5;

  private OutdatedNodes() {}

  /**
   * Returns {@code null} if there are none.
   *
   * @param self the node ID of this process
   */
  static @Nullable Problem find(ClusterNodes nodes, String self) {
    List<String> members =
        nodes.ids().stream()
            .filter(node -> !node.equals(self))
            .map(VertxNode::member)
            .filter(each -> nodes.featureLevel(each) < FeatureLevel.SUPPORTED)
            .limit(MAX_NAMED)
            .toList();
    if (members.isEmpty()) {
      return null;
    }
    return PeerProblems.of(
        PeerProblems.OUTDATED_NODE,
        "",
        "Maps, locks and counters are refused while nodes of an unsupported release run: "
            + String.join(", ", members),
        "If they hold the data, return this node to their release, and follow the upgrade steps in the changelog. Otherwise stop them.",
        members);
  }
}
