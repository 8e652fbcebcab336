package io.gossip.shareddata.raft;

import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.RoleTimes;
import io.gossip.shareddata.raft.store.Persistence;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The group that this node follows, and what its leader has announced about it. */
final class ViewTracker {
  private final Host host;
  private final Persistence persistence;
  private @Nullable GroupView known;

  /** The latest view whose leader is known to have stepped down. */
  private @Nullable GroupView resigned;

  private RoleTimes roleTimes = RoleTimes.NONE;
  private long followedSince;
  private boolean recordedDurable;
  private boolean attached;
  private long promised;

  ViewTracker(Host host, Persistence persistence) {
    this.host = host;
    this.persistence = persistence;
  }

  /** {@code null} if there is no group yet. */
  @Nullable GroupView known() {
    return known;
  }

  boolean follows(Group group) {
    return known != null && known.group().equals(group);
  }

  /** Takes a later view of the group, or the first view of another group. */
  void set(GroupView view) {
    if (!follows(view.group())) {
      roleTimes = RoleTimes.NONE;
      followedSince = host.now();
      recordedDurable = false;
      attached = false;
      promised = 0;
    }
    boolean elected = known == null || known.term() != view.term();
    known = view;
    recordedDurable = durable();
    persistence.saveView(view);
    roleTimes = roleTimes.with(view, elected, host.time());
  }

  /** Takes what a node with the same view has added to it. */
  void announced(RoleTimes times, boolean leaderResigned) {
    roleTimes = times;
    resigned = leaderResigned ? known : resigned;
  }

  void resign() {
    resigned = known;
  }

  boolean resigned(GroupView view) {
    return resigned != null
        && resigned.group().equals(view.group())
        && resigned.term() == view.term();
  }

  RoleTimes roleTimes() {
    return roleTimes;
  }

  long followedForMillis() {
    return host.now() - followedSince;
  }

  void recordDurable() {
    recordedDurable = true;
  }

  /** Whether a member has a disk. For members that are absent, the group's own record decides. */
  boolean durable() {
    List<String> members = known == null ? List.of() : known.memberNodes();
    return members.stream().anyMatch(host::durable)
        || (recordedDurable && !host.nodes().containsAll(members));
  }

  /** Notes that the group has a quorum, and whether it has a leader too. */
  void working(boolean led) {
    attached = true;
    promised = led ? 0 : promised;
  }

  /** Whether this node has ever seen its group with a quorum. */
  boolean attached() {
    return attached;
  }

  void promise(long succession) {
    promised = succession;
  }

  /** The succession of the recovery that this node has agreed to; 0 for none. */
  long promised() {
    return promised;
  }
}
