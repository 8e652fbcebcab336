package io.gossip.shareddata.replicated;

import io.gossip.bus.internal.DataProblems;
import io.gossip.bus.internal.DataReport;
import io.gossip.member.internal.Problem;
import io.gossip.monitoring.Monitoring;
import io.gossip.monitoring.Monitoring.Scope;
import io.gossip.monitoring.PublishedReport;
import io.gossip.shareddata.calls.DataCalls;
import io.gossip.shareddata.calls.ObservedCalls;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Runs the check of a node with any backend, and reports its result. Used on the peer's event loop
 * only.
 */
final class ProblemReporter {
  private static final long CHECK_MILLIS = 500;
  private static final long FIGURES_MILLIS = 30_000;

  /**
   * Restarts cause these problems, so they are logged only if they outlast one. A process that is
   * starting notices late that a write has ended.
   */
  private static final Set<String> OF_RESTARTS =
      Set.of(DataProblems.TOLERANCE, DataProblems.ZONE_QUORUM, DataProblems.DISK_SLOW);

  private static final long RESTART_MILLIS = 60_000;

  private final RaftPeer peer;
  private final ObservedCalls calls;
  private final PublishedReport published;

  private DataReport report = DataReport.NONE;

  ProblemReporter(RaftPeer peer, ObservedCalls calls) {
    this.peer = peer;
    this.calls = calls;
    published = peer.report(DataReport.KEY, FIGURES_MILLIS);
  }

  /** The timer ends with the peer. Returns an action that withdraws the reports. */
  Runnable start(Monitoring monitoring, Function<DataCalls, DataReport> check) {
    List<Runnable> withdrawals =
        List.of(
            monitoring.addSection(calls::addTo),
            monitoring.report(
                Scope.DATA,
                () ->
                    report.problems().stream().filter(this::lasts).map(this::withCause).toList()));
    peer.every(CHECK_MILLIS, CHECK_MILLIS, () -> run(check));
    return () -> withdrawals.forEach(Runnable::run);
  }

  private void run(Function<DataCalls, DataReport> check) {
    if (!peer.member()) {
      published.observe(null, List.of(), peer.now());
      return;
    }
    report = check.apply(calls.outcomes());
    List<?> outline =
        List.of(
            report.calling(), report.problems().stream().map(each -> each.withText("")).toList());
    published.observe(report.equals(DataReport.NONE) ? null : report.toJson(), outline, peer.now());
  }

  private boolean lasts(Problem problem) {
    return !OF_RESTARTS.contains(problem.code()) || peer.now() - problem.since() >= RESTART_MILLIS;
  }

  /** Adds the message of a failure, if the report leaves it out. */
  private Problem withCause(Problem problem) {
    return calls
        .outcomes()
        .failing(peer.now())
        .filter(failing -> problem.code().equals(DataProblems.CALLS))
        .map(failing -> failing.cause())
        .filter(cause -> !cause.text().contains(cause.detail()))
        .map(cause -> problem.withText(problem.text() + " (" + cause.detail() + ")"))
        .orElse(problem);
  }
}
