package io.gossip.integration.cluster.eventbus;

import io.gossip.bus.internal.VertxNode;
import io.gossip.services.calls.CallKind;
import io.gossip.services.calls.CallRecorder;
import io.gossip.services.calls.CallSeries;
import io.gossip.services.calls.Cause;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Schedules the probes of other nodes and records their outcomes. The recorder decides whether they
 * keep failing. Has no timer and does no I/O.
 *
 * <p>A probe is repeated in each round until the node responds to any of its requests, so one lost
 * request does not fail it.
 */
final class ProbeTargets {
  /** Within this time, failure detection suspects a node that has crashed or is paused. */
  static final int TIMEOUT_ROUNDS = 6;

  /** The limit per round for nodes that respond, and again for nodes that do not. */
  static final int MAX_PER_ROUND = 8;

  private static final Cause NO_RESPONSE = Cause.of("no response to an event bus probe");

  /**
   * A request to send.
   *
   * @param overdue whether to tell the node that its replies do not arrive
   * @param diagnose whether to also connect, and pass the result to {@link #diagnosed}
   */
  record Attempt(String node, boolean overdue, boolean diagnose) {}

  private static final class Target {
    final CallSeries series;
    long triedInRound;
    boolean probing;
    long startedAt;
    int silentRounds;
    boolean overdue;
    boolean responded;
    boolean repliesLost;
    boolean diagnosing;
    Diagnosis diagnosis = Diagnosis.UNKNOWN;

    Target(CallSeries series) {
      this.series = series;
    }

    boolean failing(long now) {
      return series.failing(now).isPresent();
    }
  }

  private final CallRecorder recorder;
  private final Map<String, Target> targets = new TreeMap<>();
  private long round;

  ProbeTargets(CallRecorder recorder) {
    this.recorder = recorder;
  }

  /**
   * Starts a round.
   *
   * @param wanted the nodes to probe. A node whose probes keep failing is probed regardless.
   * @param present whether a node is still in the cluster
   * @param excused whether a node's silence has another explanation at the moment
   * @param connecting whether the first connections with a node may still be opening
   */
  List<Attempt> next(
      long now,
      Set<String> wanted,
      Predicate<String> present,
      Predicate<String> excused,
      Predicate<String> connecting) {
    round++;
    for (String node : List.copyOf(targets.keySet())) {
      if (!present.test(node) || !(wanted.contains(node) || target(node).failing(now))) {
        targets.remove(node);
        recorder.forget(CallKind.BUS_PROBE, VertxNode.member(node));
      }
    }
    wanted.stream().filter(present).forEach(this::target);
    targets.forEach(
        (node, target) -> {
          if (excused.test(node)) {
            target.probing = false;
          } else if (target.probing) {
            countSilence(target, now, connecting.test(node) && target.diagnosis.inconclusive());
          }
        });
    List<Attempt> attempts = attempts(now, true, excused);
    attempts.addAll(attempts(now, false, excused));
    return attempts;
  }

  private Target target(String node) {
    return targets.computeIfAbsent(
        node, first -> new Target(recorder.series(CallKind.BUS_PROBE, VertxNode.member(node))));
  }

  /** Counts rounds instead of time, so that a pause of this process is not held against others. */
  private static void countSilence(Target target, long now, boolean patient) {
    target.overdue = true;
    if (++target.silentRounds >= TIMEOUT_ROUNDS && !patient) {
      target.probing = false;
      target.responded = false;
      target.series.failed(target.startedAt, now, NO_RESPONSE);
    }
  }

  private List<Attempt> attempts(long now, boolean overdue, Predicate<String> excused) {
    List<Map.Entry<String, Target>> due =
        targets.entrySet().stream()
            .filter(each -> each.getValue().overdue == overdue && !excused.test(each.getKey()))
            // Vert.x logs a stack trace for each request that it cannot deliver.
            .filter(each -> !(each.getValue().probing && each.getValue().failing(now)))
            .sorted(Comparator.comparingLong(each -> each.getValue().triedInRound))
            .limit(MAX_PER_ROUND)
            .toList();
    List<Attempt> attempts = new ArrayList<>();
    for (Map.Entry<String, Target> each : due) {
      Target target = each.getValue();
      if (!target.probing) {
        target.probing = true;
        target.startedAt = now;
        target.silentRounds = 0;
      }
      target.triedInRound = round;
      boolean diagnose = (overdue || target.repliesLost) && !target.diagnosing;
      target.diagnosing |= diagnose;
      attempts.add(new Attempt(each.getKey(), overdue, diagnose));
    }
    return attempts;
  }

  /** Records that a node does not receive this node's replies. */
  void repliesLost(String node) {
    if (targets.containsKey(node)) {
      target(node).repliesLost = true;
    }
  }

  void responded(String node, long now) {
    Target target = targets.get(node);
    if (target != null) {
      if (target.probing) {
        target.series.succeeded(target.startedAt, now);
      }
      target.probing = false;
      target.overdue = false;
      target.repliesLost = false;
      target.responded = true;
      if (!target.failing(now)) {
        target.diagnosis = Diagnosis.UNKNOWN;
      }
    }
  }

  void diagnosed(String node, Diagnosis diagnosis) {
    Target target = targets.get(node);
    if (target != null) {
      target.diagnosing = false;
      if (target.overdue || target.repliesLost) {
        target.diagnosis = diagnosis;
      }
    }
  }

  /** Whether some node has not responded within a round. */
  boolean anyOverdue() {
    return targets.values().stream().anyMatch(target -> target.overdue);
  }

  /** The nodes whose latest completed probe succeeded. */
  List<String> responding() {
    return targets.keySet().stream().filter(node -> target(node).responded).toList();
  }

  /** The nodes whose probes keep failing, sorted by id. */
  Map<String, Diagnosis> unreachable(long now) {
    Map<String, Diagnosis> unreachable = new LinkedHashMap<>();
    targets.forEach(
        (node, target) -> {
          if (target.failing(now)) {
            unreachable.put(node, target.diagnosis);
          }
        });
    return unreachable;
  }

  /** The nodes that are known to be running, and whose diagnosis matches. */
  List<String> diagnosedAs(Predicate<Diagnosis> matches, long now) {
    return targets.keySet().stream()
        .filter(node -> target(node).repliesLost || target(node).failing(now))
        .filter(node -> matches.test(target(node).diagnosis))
        .toList();
  }
}
