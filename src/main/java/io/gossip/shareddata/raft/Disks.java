package io.gossip.shareddata.raft;

import io.gossip.member.internal.Newest;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.LogCategory;
import io.gossip.shareddata.raft.store.Persistence;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches this node's disk, and knows how fast the disks of the voters are. */
final class Disks {
  private static final Logger LOG = LoggerFactory.getLogger(LogCategory.RAFT);
  private static final long RETRY_MILLIS = 1_000;

  /**
   * How long a reported flush time is valid. Nodes report it only while they are slow to respond,
   * so no later report may correct it.
   */
  private static final long FIGURE_MILLIS = 30_000;

  private static final int MAX_NODES = 64;

  private record Figure(long flushMillis, long at) {}

  private final Host host;
  private final Persistence persistence;
  private final Map<String, Figure> figures = Newest.added(MAX_NODES);
  private long retryAt = Long.MIN_VALUE;
  private boolean logged;

  Disks(Host host, Persistence persistence) {
    this.host = host;
    this.persistence = persistence;
  }

  /** Why this node's disk acknowledges nothing; {@code null} if it works. */
  @Nullable String problem() {
    String error = persistence.error();
    if (error != null) {
      return error + ". The node tries again every second";
    }
    return persistence.stalled() ? "a write to the disk hangs" : null;
  }

  /** Repeats a failed write, and logs when the disk stops or starts working. */
  void tick() {
    String problem = problem();
    if (problem != null && !logged) {
      LOG.error("This node cannot store maps, locks and counters, and does not vote: {}", problem);
    } else if (problem == null && logged) {
      LOG.info("This node can store maps, locks and counters again");
    }
    logged = problem != null;
    if (host.now() >= retryAt) {
      retryAt = host.now() + RETRY_MILLIS;
      persistence.retry();
    }
  }

  /** Whether {@link #tick} has something to watch. */
  boolean pending() {
    return logged || persistence.busy();
  }

  void heard(String node, long flushMillis) {
    figures.put(node, new Figure(flushMillis, host.now()));
  }

  /**
   * How long a majority of these voters takes to flush. Unknown disks are taken to be like this
   * node's.
   */
  long quorumFlushMillis(List<String> voters) {
    if (figures.isEmpty()) {
      return persistence.recentFlushMillis();
    }
    long[] times =
        voters.stream()
            .filter(host.nodes()::contains)
            .mapToLong(this::flushMillis)
            .sorted()
            .toArray();
    return times.length == 0 ? 0 : times[Math.min(times.length - 1, voters.size() / 2)];
  }

  private long flushMillis(String node) {
    Figure figure = figures.get(node);
    return figure == null || host.now() - figure.at > FIGURE_MILLIS
        ? persistence.recentFlushMillis()
        : figure.flushMillis;
  }
}
