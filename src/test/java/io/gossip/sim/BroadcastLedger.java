package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.sim.Life.Absence;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The broadcasts that were called during one incident, and their deliveries. */
final class BroadcastLedger {
  private static final long NEVER = Long.MAX_VALUE;

  /** A broadcast that is on its way when an absence begins may miss that member. */
  static final long SPREAD_MILLIS = 100;

  /** One call. Several may have the same text. */
  static final class Call {
    private final Life sender;
    private final String text;
    private final long calledAt;
    private long succeededAt = NEVER;

    private Call(Life sender, String text, long calledAt) {
      this.sender = sender;
      this.text = text;
      this.calledAt = calledAt;
    }

    Life sender() {
      return sender;
    }

    String text() {
      return text;
    }

    long calledAt() {
      return calledAt;
    }

    long succeededAt() {
      return succeededAt;
    }

    /** Whether the receiver is the sender, or was a member from the call until its success. */
    boolean owedTo(Life receiver) {
      long until = succeededAt + SPREAD_MILLIS;
      return sender.equals(receiver)
          || (receiver.startedAt() <= calledAt
              && !receiver.was(Absence.JOINING, calledAt, until)
              && !receiver.was(Absence.LEFT, calledAt, until));
    }
  }

  private final Simulation sim;
  private final List<Call> calls = new ArrayList<>();
  private final Map<String, Integer> called = new HashMap<>();
  private final Map<Life, Map<String, Integer>> delivered = new HashMap<>();

  BroadcastLedger(Simulation sim) {
    this.sim = sim;
  }

  /** Records a call, and returns what must run when it succeeds. */
  Runnable called(Life sender, String text, Runnable succeeded) {
    Call call = new Call(sender, text, sim.now());
    calls.add(call);
    called.merge(text, 1, Integer::sum);
    return () -> {
      assertTrue(call.succeededAt == NEVER, "the call of '" + text + "' succeeded twice");
      call.succeededAt = sim.now();
      succeeded.run();
    };
  }

  /** Records a delivery, which must not be a duplicate or belong to an earlier incident. */
  void delivered(Life receiver, String text) {
    int count = of(receiver).merge(text, 1, Integer::sum);
    assertTrue(
        count <= called.getOrDefault(text, 0),
        () -> receiver + " received '" + text + "' again, or long after it was sent");
  }

  /** The texts of the selected calls that have succeeded, less those that were delivered. */
  List<String> lacking(Life receiver, Predicate<Call> selected) {
    Map<String, Integer> rest = new HashMap<>(of(receiver));
    List<String> lacking = new ArrayList<>();
    for (Call call : calls) {
      if (call.succeededAt != NEVER
          && selected.test(call)
          && rest.merge(call.text, -1, Integer::sum) < 0) {
        lacking.add(call.text + " of " + call.sender.name());
      }
    }
    return lacking;
  }

  /** Ends the incident. No sender has stopped during a cut, so every call must have succeeded. */
  void close() {
    for (Call call : calls) {
      assertTrue(
          call.succeededAt != NEVER,
          () -> "the call of '" + call.text + "' on " + call.sender + " did not succeed");
    }
    calls.clear();
    called.clear();
    delivered.clear();
  }

  private Map<String, Integer> of(Life receiver) {
    return delivered.computeIfAbsent(receiver, first -> new HashMap<>());
  }
}
