package io.gossip.integration.cluster;

import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import io.gossip.shareddata.raft.Linearizability;
import io.gossip.shareddata.raft.Linearizability.Step;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Records concurrent calls of shared data, and checks that they are linearizable. Thread-safe. */
final class CallHistory {
  static final String NOT_APPLIED = "the operation was not applied";
  static final String UNKNOWN = "the outcome of the operation is unknown";

  /** The search is exponential in the number of an object's writes with an unknown outcome. */
  private static final int MAX_UNKNOWN = 10;

  private static final int CALLS_SHOWN = 20;

  private final long start = System.nanoTime();
  private final Queue<Call> calls = new ConcurrentLinkedQueue<>();

  /** A call with its result or its failure. Times are those of {@link #now}. */
  record Call(
      String caller,
      ModelOperation operation,
      long called,
      long answered,
      @Nullable Object result,
      @Nullable Throwable failure) {
    boolean succeeded() {
      return failure == null;
    }

    boolean timedOutWith(String ending) {
      return failure instanceof TimeoutException
          && String.valueOf(failure.getMessage()).endsWith(ending);
    }

    private boolean mayHaveWritten() {
      return operation.writesDespiteFailure() && !timedOutWith(NOT_APPLIED);
    }

    /** Returns the call as it was known at this time. */
    private Step stepAt(long time) {
      UnaryOperator<String> next = operation.next();
      if (!succeeded() || answered > time) {
        return new Step(toString(), called, Linearizability.OPEN, next);
      }
      String observed = Objects.toString(result, ModelOperation.NOTHING);
      return new Step(
          toString(),
          called,
          answered,
          state -> operation.result().apply(state).equals(observed) ? next.apply(state) : null);
    }

    @Override
    public String toString() {
      return "%.3f-%.3f s %s: %s -> %s"
          .formatted(
              called / 1e9, answered / 1e9, caller, operation, succeeded() ? result : failure);
    }
  }

  /** Nanoseconds since the history began. */
  long now() {
    return System.nanoTime() - start;
  }

  /** Adds a call that has just succeeded. */
  void succeeded(String caller, ModelOperation operation, long called, @Nullable Object result) {
    calls.add(new Call(caller, operation, called, now(), result, null));
  }

  /** Adds a call that has just failed. */
  void failed(String caller, ModelOperation operation, long called, Throwable failure) {
    calls.add(new Call(caller, operation, called, now(), null, failure));
  }

  List<Call> calls() {
    return List.copyOf(calls);
  }

  /**
   * Describes each object whose results no order of calls explains. A call that was reported as not
   * applied takes no part in that order, so any visible effect of it is a violation.
   */
  List<String> violations() {
    return calls.stream()
        .filter(call -> call.succeeded() || call.mayHaveWritten())
        .sorted(comparingLong(Call::called))
        .collect(groupingBy(call -> call.operation().object()))
        .values()
        .stream()
        .map(CallHistory::violation)
        .filter(Objects::nonNull)
        .toList();
  }

  private static @Nullable String violation(List<Call> calls) {
    String object = calls.getFirst().operation().object();
    long limit =
        calls.stream()
            .filter(call -> !call.succeeded())
            .skip(MAX_UNKNOWN)
            .mapToLong(Call::called)
            .findFirst()
            .orElse(Long.MAX_VALUE);
    long[] answers =
        calls.stream().mapToLong(Call::answered).filter(time -> time < limit).sorted().toArray();
    int wrong = answers.length - 1;
    if (wrong < 0 || explainedUntil(answers[wrong], calls)) {
      return limit == Long.MAX_VALUE
          ? null
          : "Cannot check " + object + ": over " + MAX_UNKNOWN + " writes have an unknown outcome";
    }
    for (int right = -1; wrong - right > 1; ) {
      int middle = (right + wrong) / 2;
      if (explainedUntil(answers[middle], calls)) {
        right = middle;
      } else {
        wrong = middle;
      }
    }
    long time = answers[wrong];
    List<Call> before = calls.stream().filter(call -> call.called() <= time).toList();
    return before.stream()
        .skip(Math.max(0, before.size() - CALLS_SHOWN))
        .map(call -> call + (call.answered() == time ? "  <- impossible" : ""))
        .collect(joining("\n", object + " is not linearizable:\n", "\n"));
  }

  private static boolean explainedUntil(long time, List<Call> calls) {
    return Linearizability.explains(
        ModelOperation.NOTHING,
        calls.stream()
            .filter(call -> call.called() <= time)
            .map(call -> call.stepAt(time))
            .toList());
  }
}
