package io.gossip.integration.cluster.raft;

import io.gossip.integration.cluster.raft.leader.Quorum;
import io.gossip.integration.cluster.raft.model.Group;
import io.gossip.integration.cluster.raft.model.GroupView;
import io.gossip.integration.cluster.raft.model.Host;
import io.gossip.member.Newest;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Raft groups with unrelated data in a cluster that has durable nodes. Unlike {@link GroupMerge},
 * this never moves or replaces data: it only determines which group the cluster uses.
 */
final class Rivals {
  private static final int MAX_LINEAGES = 16;

  private final Host host;
  private final Quorum quorum;
  private final Comparator<GroupView> rank;
  private final Map<Long, GroupView> views = Newest.added(MAX_LINEAGES);
  private final Map<Long, Group> defeated = Newest.added(MAX_LINEAGES);

  Rivals(Host host, Quorum quorum) {
    this.host = host;
    this.quorum = quorum;
    this.rank =
        Comparator.comparing(this::durable)
            .thenComparingInt(view -> view.voters().size())
            .thenComparingLong(view -> -view.group().lineage());
  }

  private boolean durable(GroupView view) {
    return view.voterNodes().stream().anyMatch(host::durable);
  }

  /** Whether the group is a rival of the one that this node follows. */
  boolean conflicts(GroupView own, Group other) {
    return own.group().lineage() != other.lineage() && quorum.durable(own);
  }

  void add(GroupView view) {
    views.merge(view.group().lineage(), view, (old, next) -> next.newerThan(old) ? next : old);
  }

  /** The highest-ranking rival whose voters have a quorum. */
  Optional<GroupView> running() {
    return views.values().stream()
        .filter(view -> !defeated.containsKey(view.group().lineage()) && quorum.present(view))
        .max(rank);
  }

  /**
   * Whether this node gives up its group for a running rival. While its own group has no quorum,
   * the node waits for it if it holds data that would otherwise be lost or hidden.
   */
  boolean prevails(GroupView rival, GroupView own, boolean stored, BooleanSupplier holdsCopy) {
    return quorum.present(own)
        ? outranks(rival, own)
        : !stored && (outranks(rival, own) || !holdsCopy.getAsBoolean());
  }

  private boolean outranks(GroupView view, GroupView other) {
    return rank.compare(view, other) > 0;
  }

  /** Notes that this node follows a rival. It returns only to a group that had no quorum. */
  void switched(GroupView from, GroupView to) {
    views.remove(to.group().lineage());
    add(from);
    if (quorum.present(from)) {
      defeated.put(from.group().lineage(), from.group());
    }
  }

  /** The highest fence base of the rivals that the given group outranks, or 0. */
  long fenceBaseBelow(GroupView own) {
    return views.values().stream()
        .filter(view -> outranks(own, view))
        .mapToLong(view -> view.group().fenceBase())
        .max()
        .orElse(0);
  }

  static String describe(Group stored, Group running) {
    return "the data directory belongs to another cluster (data ID "
        + stored.lineage()
        + ", but this cluster uses "
        + running.lineage()
        + "). The directory is unchanged. To join this cluster, restart the node with an empty one";
  }
}
