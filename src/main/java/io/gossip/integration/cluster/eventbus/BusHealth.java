package io.gossip.integration.cluster.eventbus;

import io.gossip.integration.cluster.eventbus.BusReadiness.Status;
import io.gossip.member.internal.Problem;
import io.gossip.services.calls.CallRecorder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Decides which nodes to probe, and derives a node's problems, readiness and {@link BusReport} from
 * its probes and the reports of the others. Has no timer and does no I/O.
 */
final class BusHealth {
  private static final int MAX_REPORTED = 8;

  /** How many further nodes are probed to find out whether a fault lies with this node. */
  private static final int REFERENCES = 2;

  /** A node that starts normally has passed its check by then. */
  private static final int STARTING_ROUNDS = 3;

  /** The first TLS handshakes of JVMs that start together on a busy host can take this long. */
  private static final int CONNECTING_ROUNDS = 20;

  /**
   * Another node that is present and not closing.
   *
   * @param probeable whether a probe can tell anything about it
   */
  record Other(boolean probeable, boolean suspect, BusReport report) {}

  /**
   * The requests of a round.
   *
   * @param self whether to probe this node too, and pass the result to {@link #selfProbeEnded}
   */
  record Round(List<ProbeTargets.Attempt> attempts, boolean self) {}

  /** The current result. */
  record Result(List<Problem> problems, BusReport report) {}

  private final String self;
  private final BusTls tls;
  private final BusProblems wording;
  private final ProbeTargets targets;
  private final SelfProbe selfProbe = new SelfProbe();
  private final BusReadiness readiness = new BusReadiness();

  /** The last round in which each node said that it does not receive this node's replies. */
  private final Map<String, Long> repliesLostInRound = new HashMap<>();

  /**
   * The nodes whose probes fail only because they cannot connect to this node for their replies,
   * with the report that said so.
   */
  private final Map<String, BusReport> blameless = new HashMap<>();

  /** The round until which each node's first response may take, unless it has arrived. */
  private final Map<String, Long> connectingUntil = new HashMap<>();

  private boolean reachedAny;
  private long round;
  private int roundsWithWaitingNode;

  BusHealth(String self, BusTls tls, CallRecorder recorder, UnaryOperator<String> address) {
    this.self = self;
    this.tls = tls;
    this.wording = new BusProblems(self, tls, address);
    this.targets = new ProbeTargets(recorder);
  }

  /**
   * Starts a round.
   *
   * @param others by node id
   * @param inUse the nodes that the application sends to
   */
  Round next(long now, SortedMap<String, Other> others, Set<String> inUse) {
    round++;
    connectingUntil.keySet().retainAll(others.keySet());
    others.keySet().forEach(node -> connectingUntil.putIfAbsent(node, round + CONNECTING_ROUNDS));
    boolean waiting = others.values().stream().anyMatch(BusHealth::waiting);
    roundsWithWaitingNode = waiting ? roundsWithWaitingNode + 1 : 0;
    boolean inDoubt = roundsWithWaitingNode >= STARTING_ROUNDS || targets.anyOverdue();
    repliesLostInRound.values().removeIf(last -> round - last > BusTraffic.IN_USE_ROUNDS);

    Set<String> wanted = new HashSet<>(inUse);
    wanted.addAll(repliesLostInRound.keySet());
    if (!reachedAny) {
      // A node that is still starting may be slow, and probes this one anyway.
      others.forEach(
          (node, other) -> {
            if (!readiness.passed() || !waiting(other)) {
              wanted.add(node);
            }
          });
    }
    if (inDoubt) {
      wanted.addAll(references(now, others));
    }
    boolean probeSelf = selfProbe.next(inDoubt);
    return new Round(
        targets.next(
            now,
            wanted,
            node -> others.containsKey(node) && other(others, node).probeable(),
            node -> selfProbe.silent() || other(others, node).suspect(),
            node -> round < connectingUntil.getOrDefault(node, 0L)),
        probeSelf);
  }

  /** The nodes after this one in the order of ids, which spreads these probes evenly. */
  private List<String> references(long now, SortedMap<String, Other> others) {
    Set<String> unreachable = targets.unreachable(now).keySet();
    return Stream.of(others.tailMap(self), others.headMap(self))
        .flatMap(part -> part.entrySet().stream())
        .filter(each -> each.getValue().probeable() && !waiting(each.getValue()))
        .map(Map.Entry::getKey)
        .filter(node -> !unreachable.contains(node))
        .limit(REFERENCES)
        .toList();
  }

  void responded(String node, long now) {
    targets.responded(node, now);
    connectingUntil.put(node, 0L);
    reachedAny = true;
    readiness.pass();
  }

  void diagnosed(String node, Diagnosis diagnosis) {
    targets.diagnosed(node, diagnosis);
  }

  void repliesLost(String node) {
    repliesLostInRound.put(node, round);
    targets.repliesLost(node);
  }

  void selfProbeEnded(boolean responded) {
    selfProbe.ended(responded);
    if (selfProbe.dropped()) {
      readiness.pass();
    }
  }

  /**
   * Evaluates the probes so far.
   *
   * @param now the recorder's time
   * @param date the time for certificates
   * @param loopBlocked whether any event loop of this node is blocked. Connections may use another
   *     loop than the {@link SelfProbe}.
   */
  Result evaluate(long now, Instant date, SortedMap<String, Other> others, boolean loopBlocked) {
    Map<String, Diagnosis> unreachable = targets.unreachable(now);
    unreachable.keySet().retainAll(others.keySet());
    boolean faulty =
        tls.rejected(date) || loopBlocked || selfProbe.broken() || cutOff(unreachable, others);
    readiness.update(
        others.values().stream().map(other -> other.report().status()).toList(),
        tls.rejected(date));

    Set<String> reporters = new TreeSet<>();
    boolean closed = false;
    blameless.keySet().retainAll(unreachable.keySet());
    for (Map.Entry<String, Other> each : others.entrySet()) {
      String node = each.getKey();
      BusReport report = each.getValue().report();
      Diagnosis own = unreachable.get(node);
      if (own != null && !own.inconclusive()) {
        blameless.remove(node);
      } else if (own != null && report.failed().contains(self)) {
        blameless.put(node, report);
      }
      if (blameless.containsKey(node) || report.unreachable().contains(self)) {
        reporters.add(node);
        closed |= blameless.getOrDefault(node, report).closed().contains(self);
      }
    }
    unreachable.keySet().removeAll(blameless.keySet());

    List<Problem> problems = new ArrayList<>();
    wording.certificate(date).ifPresent(problems::add);
    if (!unreachable.isEmpty()) {
      problems.add(wording.cannotReach(unreachable, date, loopBlocked));
    }
    if (!reporters.isEmpty()) {
      problems.add(wording.notReachedBy(reporters, closed, unreachable, date));
    }
    return new Result(
        List.copyOf(problems),
        new BusReport(
            self,
            readiness.status(faulty),
            first(unreachable.keySet()),
            first(targets.diagnosedAs(each -> !each.inconclusive(), now)),
            first(targets.diagnosedAs(each -> each.cause() == Diagnosis.Cause.CLOSED_PORT, now))));
  }

  private static List<String> first(Collection<String> nodes) {
    return nodes.stream().limit(MAX_REPORTED).toList();
  }

  /**
   * Whether this node reaches no other node. Nodes that still wait for their readiness check are
   * ignored: a broken one would otherwise make the healthy nodes appear faulty, and then pass its
   * own check.
   */
  private boolean cutOff(Map<String, Diagnosis> unreachable, Map<String, Other> others) {
    return unreachable.keySet().stream().anyMatch(node -> !waiting(other(others, node)))
        && targets.responding().isEmpty();
  }

  private static boolean waiting(Other other) {
    return other.report().status() == Status.WAITING;
  }

  private static Other other(Map<String, Other> others, String node) {
    return Objects.requireNonNull(others.get(node), node);
  }
}
