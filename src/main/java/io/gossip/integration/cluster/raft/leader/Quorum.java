package io.gossip.integration.cluster.raft.leader;

import io.gossip.integration.cluster.raft.model.GroupView;
import io.gossip.integration.cluster.raft.model.Host;
import io.gossip.integration.cluster.raft.model.LogCategory;
import io.gossip.integration.cluster.raft.model.Settings;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides whether the group has a quorum, and whether a missing quorum is lost for good. */
public final class Quorum {
  private static final Logger LOG = LoggerFactory.getLogger(LogCategory.RAFT);

  /** A non-voter that vanished this long before the quorum did cannot have inherited it. */
  private static final long UNRELATED_MILLIS = 10_000;

  /** Views lag behind membership, so a shorter absence of the quorum is not logged. */
  private static final long REPORT_MILLIS = 1_000;

  private final Host host;
  private final Settings settings;
  private final Roster roster;
  private long missingSince = Long.MAX_VALUE;
  private long forcedUntil = Long.MIN_VALUE;
  private boolean reported;

  public Quorum(Host host, Settings settings, Roster roster) {
    this.host = host;
    this.settings = settings;
    this.roster = roster;
  }

  private List<String> absent(GroupView view) {
    List<String> nodes = host.nodes();
    return view.voterNodes().stream().filter(node -> !nodes.contains(node)).toList();
  }

  public boolean present(GroupView view) {
    return 2 * absent(view).size() < view.voters().size();
  }

  /** Tracks and logs the state of the quorum. */
  public void update(GroupView view) {
    missingSince = present(view) ? Long.MAX_VALUE : Math.min(missingSince, host.now());
    boolean missing = missingFor(REPORT_MILLIS);
    if (missing && !reported) {
      LOG.error("Maps, locks and counters are unavailable: {}", describe(view));
    } else if (reported && !missing) {
      LOG.info("Maps, locks and counters have a quorum again");
    }
    reported = missing;
  }

  /** Whether the quorum has been missing for long enough to act on it. */
  public boolean missing() {
    return reported;
  }

  /** Whether the latest update found the quorum missing, and for at least this long. */
  public boolean missingFor(long millis) {
    return missingSince != Long.MAX_VALUE && host.now() - missingSince >= millis;
  }

  /** Whether a voter or any present node has a disk. */
  public boolean durable(GroupView view) {
    return Stream.concat(view.voterNodes().stream(), host.nodes().stream()).anyMatch(host::durable);
  }

  /**
   * Whether the group can never commit again, or {@code restartMillis} says to assume so. Only an
   * operator can declare a durable group lost.
   */
  public boolean lost(GroupView view) {
    return !present(view)
        && missingFor(0)
        && (host.now() < forcedUntil
            || (!durable(view)
                && (awaited(view).isEmpty() || missingFor(settings.restartMillis()))));
  }

  /** Treats a missing quorum as lost until the given time, on the word of an operator. */
  public void assumeLostUntil(long time) {
    forcedUntil = time;
  }

  /** Silent nodes. Even a non-voter may by now belong to a majority that this node cannot see. */
  private List<String> awaited(GroupView view) {
    long since = Math.min(missingSince, host.now()) - UNRELATED_MILLIS;
    return Stream.concat(absent(view).stream(), roster.vanishedSince(since))
        .distinct()
        .filter(node -> !host.ended(node))
        .toList();
  }

  /** Explains a missing quorum and its remedy. */
  public String describe(GroupView view) {
    String cause =
        "no majority of the voters is reachable (missing "
            + absent(view)
            + " of "
            + view.voterNodes()
            + "). ";
    if (lost(view)) {
      return cause
          + "Recovery needs a response from every node, and at least "
          + settings.expectNodes()
          + " of them (expectNodes)";
    }
    if (durable(view)) {
      return cause
          + "Start these nodes with their data directories. If those are lost, run 'gossip recover'. It continues from a surviving copy; the latest writes may be lost";
    }
    return cause
        + "If the nodes "
        + awaited(view)
        + " are permanently down, run 'gossip recover'. It continues from a surviving copy; the latest writes may be lost";
  }
}
