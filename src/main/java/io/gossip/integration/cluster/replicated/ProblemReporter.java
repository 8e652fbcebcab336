package io.gossip.integration.cluster.replicated;

import io.gossip.bus.internal.DataProblems;
import io.gossip.bus.internal.DataReport;
import io.gossip.bus.internal.ProblemLog;
import io.gossip.bus.internal.Shortages;
import io.gossip.integration.cluster.calls.DataCalls;
import io.gossip.member.Problem;
import io.gossip.raft.Consensus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link SharedDataCheck} of a node with any backend, and logs and publishes its result.
 * Used on the peer's event loop only.
 */
public final class ProblemReporter {
  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");
  private static final long CHECK_MILLIS = 500;
  private static final long DISK_MILLIS = 2_000;

  /**
   * Restarts cause these problems, so they are logged only if they outlast one. A process that is
   * starting notices late that a write has ended.
   */
  private static final Set<String> OF_RESTARTS =
      Set.of(DataProblems.TOLERANCE, DataProblems.ZONE_QUORUM, DataProblems.DISK_SLOW);

  private static final long RESTART_MILLIS = 60_000;

  private final RaftPeer peer;
  private final RaftHost host;
  private final DataCalls calls;
  private final Supplier<Shortages> shortages;
  private final PublishedReport published;
  private final Map<String, Long> since = new HashMap<>();
  private final ProblemLog log = new ProblemLog(LOG);
  private @Nullable DiskSpace disk;
  private boolean measuring;

  public ProblemReporter(RaftHost host, DataCalls calls, Supplier<Shortages> shortages) {
    this.shortages = shortages;
    this.peer = host.peer();
    this.host = host;
    this.calls = calls;
    published = new PublishedReport(peer, DataReport.KEY);
  }

  /** The timers end with the peer. */
  public void start() {
    peer.every(CHECK_MILLIS, CHECK_MILLIS, this::check);
    if (host.directory() != null) {
      peer.every(1, DISK_MILLIS, this::measureDisk);
    }
  }

  /** A hanging disk occupies one worker at most. */
  private void measureDisk() {
    DataDirectory directory = host.directory();
    if (directory != null && !measuring) {
      measuring = true;
      directory
          .space()
          .get()
          .onComplete(
              (space, failure) -> {
                disk = space;
                measuring = false;
              });
    }
  }

  private void check() {
    if (!peer.member()) {
      published.observe(null);
      return;
    }
    Consensus consensus = RaftHost.ENGINE ? host.inUse() : null;
    DataDirectory directory = host.directory();
    host.check().diskNotice(directory == null ? "" : directory.storage().disk().notice());
    DataReport report =
        host.check().next(consensus == null ? null : consensus.status(), disk, calls);
    List<Problem> lasting = lasting(report.problems()).stream().map(this::withCause).toList();
    log.update(shortages.get().explain(lasting));
    published.observe(report.equals(DataReport.NONE) ? null : report.toJson());
  }

  private List<Problem> lasting(List<Problem> problems) {
    long now = host.now();
    since.keySet().retainAll(problems.stream().map(Problem::code).toList());
    problems.forEach(problem -> since.putIfAbsent(problem.code(), now));
    return problems.stream()
        .filter(
            problem ->
                !OF_RESTARTS.contains(problem.code())
                    || now - since.getOrDefault(problem.code(), now) >= RESTART_MILLIS)
        .toList();
  }

  /** Adds the message of a failure, if the report leaves it out. */
  private Problem withCause(Problem problem) {
    return calls
        .failing(host.now())
        .filter(failing -> problem.code().equals(DataProblems.CALLS))
        .map(failing -> failing.cause())
        .filter(cause -> !cause.text().contains(cause.detail()))
        .map(cause -> problem.withText(problem.text() + " (" + cause.detail() + ")"))
        .orElse(problem);
  }
}
