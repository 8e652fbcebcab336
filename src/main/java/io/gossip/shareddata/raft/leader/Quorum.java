package io.gossip.shareddata.raft.leader;

import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.Settings;
import java.util.List;
import java.util.stream.Stream;

/** Whether the group has a quorum, and what is known about the voters that are missing. */
public final class Quorum {
  /** A non-voter that vanished this long before the quorum did cannot have inherited it. */
  private static final long UNRELATED_MILLIS = 10_000;

  /** Views lag behind membership, so a shorter absence of the quorum means nothing. */
  private static final long CERTAIN_MILLIS = 1_000;

  /** How far apart the voters stop when a whole cluster is shut down. */
  private static final long STOPPING_MILLIS = 5_000;

  /** How far apart they start. */
  private static final long STARTING_MILLIS = 60_000;

  private final Host host;
  private final Settings settings;
  private final NodeTracker nodeTracker;
  private final Reports reports;
  private long missingSince = Long.MAX_VALUE;

  private boolean missing;
  private boolean seen;

  public Quorum(Host host, Settings settings, NodeTracker nodeTracker, Reports reports) {
    this.reports = reports;
    this.host = host;
    this.settings = settings;
    this.nodeTracker = nodeTracker;
  }

  /** The voters whose nodes are absent, cannot write, or no longer run their replicas. */
  public List<String> absent(GroupView view) {
    List<String> nodes = host.nodes();
    return view.voters().stream()
        .filter(
            voter ->
                !nodes.contains(voter.node())
                    || reports.stalled(voter.node())
                    || reports.vacated(view, voter))
        .map(Endpoint::node)
        .toList();
  }

  public boolean present(GroupView view) {
    return 2 * absent(view).size() < view.voters().size();
  }

  /** Notes whether the quorum is missing. */
  public void update(GroupView view) {
    missingSince = present(view) ? Long.MAX_VALUE : Math.min(missingSince, host.now());
    missing = missingFor(CERTAIN_MILLIS);
    seen |= !missingFor(0);
  }

  /** Whether the quorum has been missing for longer than a normal start or stop explains. */
  public boolean lost() {
    return missingFor(seen ? STOPPING_MILLIS : STARTING_MILLIS);
  }

  /** Whether the quorum has been missing for long enough to act on it. */
  public boolean missing() {
    return missing;
  }

  /** Whether the latest update found the quorum missing, and for at least this long. */
  public boolean missingFor(long millis) {
    return missingSince != Long.MAX_VALUE && host.now() - missingSince >= millis;
  }

  /** Whether the quorum has been missing for {@code restartMillis}. */
  public boolean overdue() {
    return missingFor(settings.restartMillis());
  }

  /**
   * Whether no missing voter, and no node that vanished with them, can ever return, and the leases
   * that they have confirmed have expired. A recovery may lose the grants of these leases.
   */
  public boolean ended(GroupView view) {
    return missingFor(LockLeases.LEASE_MILLIS) && awaited(view).isEmpty();
  }

  /** Whether a missing voter has closed in order, and so has probably found a successor. */
  public boolean handedOver(GroupView view) {
    return absent(view).stream().anyMatch(nodeTracker::mayHaveHandedOver);
  }

  /** Silent nodes. Even a non-voter may by now belong to a majority that this node cannot see. */
  public List<String> awaited(GroupView view) {
    if (view.voterNodes().stream().allMatch(nodeTracker::closed)) {
      // No voter has passed its seat on, so a node that vanished with them has not inherited one.
      return List.of();
    }
    long since = Math.min(missingSince, host.now()) - UNRELATED_MILLIS;
    return Stream.concat(absent(view).stream(), nodeTracker.vanishedSince(since))
        .distinct()
        .filter(node -> !host.ended(node) && !nodeTracker.closed(node))
        .filter(node -> !host.client(node) && !host.nodes().contains(node))
        .toList();
  }
}
