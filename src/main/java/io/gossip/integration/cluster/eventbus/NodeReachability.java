package io.gossip.integration.cluster.eventbus;

import io.gossip.bus.internal.VertxNode;
import io.gossip.member.internal.Newest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides which nodes to avoid. A node that was unresponsive, suspect or declared failed stays
 * avoided until it responds to a {@link BusProbe}. Has no timer and does no I/O.
 */
final class NodeReachability {
  /** TCP retransmits at least every 120 s, so after that something else blocks the probes. */
  static final int MAX_PROBES = 150;

  /** The first response may have come over a connection that closes as soon as it is flushed. */
  private static final int REQUIRED_RESPONSES = 2;

  private static final int MAX_OUTAGES = 1_000;

  /** One outage of a node. A probe counts only for the outage during which it was sent. */
  static final class Outage {
    final String node;
    private final boolean failed;
    private boolean probing;
    private int probes;
    private int consecutiveResponses;

    private Outage(String node, boolean failed) {
      this.node = node;
      this.failed = failed;
    }
  }

  private final Predicate<String> respondsToProbes;
  private final int maxPercent;

  /** Node ids by member name, so that a new run replaces the old one. */
  private final Map<String, String> suspect = new LinkedHashMap<>();

  private final Map<String, Outage> outages = Newest.added(MAX_OUTAGES);
  private List<String> unresponsive = List.of();

  NodeReachability(Predicate<String> respondsToProbes, int maxPercent) {
    this.respondsToProbes = respondsToProbes;
    this.maxPercent = maxPercent;
  }

  void alive(String node) {
    suspect.remove(VertxNode.member(node));
  }

  void suspected(String node) {
    if (suspect.put(VertxNode.member(node), node) == null) {
      beginOutage(node, false);
    }
  }

  void failed(String node) {
    suspect.remove(VertxNode.member(node));
    beginOutage(node, true);
  }

  void left(String node) {
    suspect.remove(VertxNode.member(node));
    outages.remove(node);
  }

  /** Replaces the nodes that do not respond to pings, longest silence first. */
  void unresponsive(List<String> nodes) {
    nodes.stream()
        .filter(node -> !unresponsive.contains(node))
        .forEach(node -> beginOutage(node, false));
    unresponsive = nodes;
  }

  private void beginOutage(String node, boolean failed) {
    if (respondsToProbes.test(node)) {
      Outage earlier = outages.get(node);
      outages.put(node, new Outage(node, failed || (earlier != null && earlier.failed)));
    }
  }

  /**
   * Returns the outages to probe now. A silent node is not probed, because unacknowledged data is
   * what drives a connection into backoff.
   */
  List<Outage> startProbes(Collection<String> inUse) {
    List<Outage> due = new ArrayList<>();
    for (Outage outage : outages.values()) {
      if (!outage.probing && inUse.contains(outage.node) && !silent(outage.node)) {
        outage.probing = true;
        due.add(outage);
      }
    }
    return due;
  }

  void probeEnded(Outage outage, boolean responded) {
    outage.probing = false;
    outage.probes++;
    outage.consecutiveResponses = responded ? outage.consecutiveResponses + 1 : 0;
    if (outage.consecutiveResponses >= REQUIRED_RESPONSES || outage.probes >= MAX_PROBES) {
      outages.remove(outage.node, outage);
    }
  }

  private boolean silent(String node) {
    return suspect.containsValue(node) || unresponsive.contains(node);
  }

  Avoidance avoidance() {
    Set<String> ordered = new LinkedHashSet<>(unresponsive);
    ordered.addAll(suspect.values());
    Set<String> returning = new HashSet<>();
    outages.forEach((node, outage) -> (outage.failed ? returning : ordered).add(node));
    return new Avoidance(List.copyOf(ordered), returning, maxPercent);
  }
}
