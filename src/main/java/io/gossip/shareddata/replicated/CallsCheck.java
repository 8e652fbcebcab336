package io.gossip.shareddata.replicated;

import io.gossip.bus.internal.DataProblems;
import io.gossip.bus.internal.DataReport;
import io.gossip.member.internal.Problem;
import io.gossip.shareddata.calls.BackendFault;
import io.gossip.shareddata.calls.DataCalls;
import java.util.List;
import java.util.Optional;

/** Finds calls that keep failing, which is all that a node without Raft can report. */
final class CallsCheck {
  private Optional<Problem> seen = Optional.empty();

  /** The report of a node without Raft. Call it about twice a second. */
  DataReport next(DataCalls calls, long now, String member) {
    long since = seen.map(Problem::since).orElse(now);
    Optional<Problem> failing = problem(calls, now, member);
    boolean allFail = failing.filter(Problem::critical).isPresent();
    seen =
        calls
            .backendFault()
            .map(fault -> problem(fault, allFail, member))
            .or(() -> failing)
            .map(problem -> problem.withSince(since));
    return new DataReport(seen.stream().toList(), calls.calling(now));
  }

  private static Problem problem(BackendFault fault, boolean allFail, String member) {
    return DataProblems.of(
        DataProblems.CALLS,
        fault.stopsAllCalls() || allFail,
        List.of(member),
        "Calls on %s fail. %s.".formatted(member, fault.problem()),
        fault.advice() + ".");
  }

  static Optional<Problem> problem(DataCalls calls, long now, String member) {
    return calls
        .failing(now)
        .map(
            failing ->
                DataProblems.of(
                    DataProblems.CALLS,
                    failing.all(),
                    List.of(member),
                    "%s %s calls on %s fail: %s"
                        .formatted(
                            failing.all() ? "All" : "Some",
                            failing.kind().text(),
                            member,
                            failing.cause().text()),
                    "Check that "
                        + member
                        + " reaches the Raft voters or the database, and that these have enough capacity. Its log has the full error."));
  }
}
