package io.gossip.shareddata.replicated;

import io.gossip.bus.internal.VertxNode;
import io.gossip.member.internal.PeerProblems;
import io.gossip.member.internal.Problem;
import io.gossip.shareddata.nodes.ClusterNodes;
import io.gossip.shareddata.nodes.FeatureLevel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the present nodes of releases before 0.4.0, beside which a node must not use Raft. They
 * follow the group that is ordered last, whatever its data, and report nothing about their own. A
 * node that worked with them could lose writes, and one that ignored them could create a second
 * group.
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
    List<String> members = below(FeatureLevel.SUPPORTED, nodes, self);
    if (members.isEmpty()) {
      return null;
    }
    return PeerProblems.of(
        PeerProblems.OUTDATED_NODE,
        "",
        "Maps, locks and counters are refused while nodes of a release before 0.4.0 run: "
            + String.join(", ", members),
        "If they hold the data, run 0.8.0 on this node, and upgrade all nodes to 0.8.0 first. Otherwise stop them.",
        members);
  }

  /** The first few other members whose nodes have a lower feature level. */
  static List<String> below(int level, ClusterNodes nodes, String self) {
    return nodes.ids().stream()
        .filter(node -> !node.equals(self))
        .map(VertxNode::member)
        .filter(each -> nodes.featureLevel(each) < level)
        .limit(MAX_NAMED)
        .toList();
  }
}
