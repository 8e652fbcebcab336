package io.gossip.integration.cluster.eventbus;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Decides whose event bus port is unreachable. Has no timer and does no I/O.
 *
 * <p>A failed {@link BusProbe} alone may mean a busy event loop. A port counts as unreachable only
 * if connections to it fail too, which the operating system accepts however busy the process is,
 * and if the node stays alive meanwhile.
 */
final class BusPorts {
  static final int FAILED_CONNECTIONS = 3;

  /** The limit per round for nodes that respond, and again for nodes that do not. */
  static final int MAX_PER_ROUND = 8;

  /**
   * What to try in a round.
   *
   * @param failing whether to also connect, and to tell the node that its replies do not arrive
   * @param probe false if the previous probe is still pending, or the port is known to be
   *     unreachable
   */
  record Attempt(String node, boolean failing, boolean probe) {}

  private static final class Target {
    long triedInRound;
    boolean probing;
    boolean failing;
    int failedConnections;
    boolean unreachable;

    /** Consecutive connections that succeeded while probes still failed. */
    int connections;
  }

  private final Map<String, Target> targets = new TreeMap<>();
  private long round;

  /**
   * Starts a round.
   *
   * @param inUse the nodes that this node sends to. An unreachable node is tried regardless.
   * @param present whether a node is still in the cluster
   * @param suspect whether failure detection suspects a node
   */
  List<Attempt> next(Set<String> inUse, Predicate<String> present, Predicate<String> suspect) {
    round++;
    inUse.forEach(node -> targets.computeIfAbsent(node, first -> new Target()));
    targets
        .entrySet()
        .removeIf(
            each ->
                !present.test(each.getKey())
                    || !(each.getValue().unreachable || inUse.contains(each.getKey())));
    targets.forEach(
        (node, target) -> {
          if (suspect.test(node)) {
            target.failedConnections = 0;
          }
        });
    List<Attempt> attempts = new ArrayList<>(attempts(true, suspect));
    attempts.addAll(attempts(false, suspect));
    return attempts;
  }

  private List<Attempt> attempts(boolean failing, Predicate<String> suspect) {
    List<Map.Entry<String, Target>> due =
        targets.entrySet().stream()
            .filter(each -> each.getValue().failing == failing && !suspect.test(each.getKey()))
            .sorted(Comparator.comparingLong(each -> each.getValue().triedInRound))
            .limit(MAX_PER_ROUND)
            .toList();
    List<Attempt> attempts = new ArrayList<>();
    for (Map.Entry<String, Target> each : due) {
      Target target = each.getValue();
      // Vert.x logs a stack trace for each message that it cannot deliver to a closed port.
      boolean probe = !target.probing && !(target.unreachable && target.connections == 0);
      attempts.add(new Attempt(each.getKey(), failing, probe));
      target.probing |= probe;
      target.triedInRound = round;
    }
    return attempts;
  }

  /** Records that a node does not receive this node's replies. */
  void repliesLost(String node) {
    targets.computeIfAbsent(node, first -> new Target()).failing = true;
  }

  void probeEnded(String node, boolean responded) {
    Target target = targets.get(node);
    if (target != null) {
      target.probing = false;
      target.failing = !responded;
      if (responded) {
        target.failedConnections = 0;
        target.unreachable = false;
      }
    }
  }

  /**
   * An open port does not end the finding at once, because Vert.x's own connection may stay in TCP
   * backoff for a while, and messages are lost until a probe succeeds.
   */
  void connectionEnded(String node, boolean connected) {
    Target target = targets.get(node);
    if (target == null || !target.failing) {
      return;
    }
    if (connected) {
      target.failedConnections = 0;
      target.unreachable &= ++target.connections < NodeReachability.MAX_PROBES;
    } else {
      target.connections = 0;
      target.unreachable |= ++target.failedConnections >= FAILED_CONNECTIONS;
    }
  }

  /** The sorted ids of the nodes whose port is unreachable. */
  List<String> unreachable() {
    return targets.entrySet().stream()
        .filter(each -> each.getValue().unreachable)
        .map(Map.Entry::getKey)
        .toList();
  }
}
