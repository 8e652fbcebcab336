package io.gossip.shareddata.replicated;

import io.gossip.assembly.Monitoring;
import io.gossip.assembly.Monitoring.Scope;
import io.gossip.assembly.PublishedReport;
import io.gossip.bus.internal.DataProblems;
import io.gossip.bus.internal.DataReport;
import io.gossip.member.internal.Problem;
import io.gossip.raft.Consensus;
import io.gossip.shareddata.calls.ObservedCalls;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link SharedDataCheck} of a node with any backend, and reports its result. Used on the
 * peer's event loop only.
 */
public final class ProblemReporter {
  private static final long CHECK_MILLIS = 500;
  private static final long DISK_MILLIS = 2_000;
  private static final long FIGURES_MILLIS = 30_000;

  /**
   * Restarts cause these problems, so they are logged only if they outlast one. A process that is
   * starting notices late that a write has ended.
   */
  private static final Set<String> OF_RESTARTS =
      Set.of(DataProblems.TOLERANCE, DataProblems.ZONE_QUORUM, DataProblems.DISK_SLOW);

  private static final long RESTART_MILLIS = 60_000;

  private final RaftPeer peer;
  private final RaftHost host;
  private final ObservedCalls calls;
  private final PublishedReport published;

  private DataReport report = DataReport.NONE;
  private @Nullable DiskSpace disk;
  private boolean measuring;

  public ProblemReporter(RaftHost host, ObservedCalls calls) {
    this.calls = calls;
    this.peer = host.peer();
    this.host = host;
    published = peer.report(DataReport.KEY, FIGURES_MILLIS);
  }

  /** The timers end with the peer. Returns an action that withdraws the reports. */
  public Runnable start(Monitoring monitoring) {
    List<Runnable> withdrawals =
        List.of(
            monitoring.addSection(stats -> RaftStats.addTo(calls.addTo(stats), host)),
            monitoring.report(
                Scope.DATA,
                () -> report.problems().stream().filter(this::lasts).map(this::withCause).toList()),
            monitoring.report(Scope.LOCAL, host::problems));
    peer.every(CHECK_MILLIS, CHECK_MILLIS, this::check);
    if (host.directory() != null) {
      peer.every(1, DISK_MILLIS, this::measureDisk);
    }
    return () -> withdrawals.forEach(Runnable::run);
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
      published.observe(null, List.of(), host.now());
      return;
    }
    Consensus consensus = host.inUse();
    DataDirectory directory = host.directory();
    host.check().diskNotice(directory == null ? "" : directory.storage().disk().notice());
    report =
        host.check().next(consensus == null ? null : consensus.status(), disk, calls.outcomes());
    List<?> outline =
        List.of(
            report.calling(), report.problems().stream().map(each -> each.withText("")).toList());
    published.observe(report.equals(DataReport.NONE) ? null : report.toJson(), outline, host.now());
  }

  private boolean lasts(Problem problem) {
    return !OF_RESTARTS.contains(problem.code()) || host.now() - problem.since() >= RESTART_MILLIS;
  }

  /** Adds the message of a failure, if the report leaves it out. */
  private Problem withCause(Problem problem) {
    return calls
        .outcomes()
        .failing(host.now())
        .filter(failing -> problem.code().equals(DataProblems.CALLS))
        .map(failing -> failing.cause())
        .filter(cause -> !cause.text().contains(cause.detail()))
        .map(cause -> problem.withText(problem.text() + " (" + cause.detail() + ")"))
        .orElse(problem);
  }
}
