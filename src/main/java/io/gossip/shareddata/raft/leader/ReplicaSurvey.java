package io.gossip.shareddata.raft.leader;

import io.gossip.shareddata.raft.engine.Followers;
import io.gossip.shareddata.raft.engine.Replica;
import io.gossip.shareddata.raft.leader.ReplicaStatus.State;
import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Host;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Determines the status of each replica.
 *
 * @param leader the local replica if it leads
 * @param idle the nodes of the voters that are known not to acknowledge writes
 */
public record ReplicaSurvey(
    Host host, NodeTracker nodeTracker, @Nullable Replica leader, List<String> idle) {
  public List<ReplicaStatus> of(GroupView view) {
    return Stream.concat(
            view.voters().stream().map(each -> status(each, true)),
            view.learners().stream().map(each -> status(each, false)))
        .toList();
  }

  private ReplicaStatus status(Endpoint member, boolean voter) {
    return new ReplicaStatus(member.node(), voter, state(member), lag(member));
  }

  private State state(Endpoint member) {
    if (!host.nodes().contains(member.node())) {
      return State.UNREACHABLE;
    }
    Followers followers =
        leader == null || leader.self().equals(member) ? null : leader.followers();
    if (followers == null ? idle.contains(member.node()) : followers.silent(member)) {
      return State.UNRESPONSIVE;
    }
    if (nodeTracker.leaving(member.node())) {
      return State.LEAVING;
    }
    return followers == null || followers.healthySince(member, Long.MIN_VALUE)
        ? State.ONLINE
        : State.CATCHING_UP;
  }

  private OptionalLong lag(Endpoint member) {
    if (leader == null) {
      return OptionalLong.empty();
    }
    return leader.self().equals(member)
        ? OptionalLong.of(0)
        : leader.followers().lag(member, leader.commitIndex());
  }
}
