package io.gossip.integration.cluster.eventbus;

import io.gossip.member.internal.AvoidedShare;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The nodes that {@code send} and {@code request} should avoid.
 *
 * @param unresponsive node ids in order of priority
 * @param returning ids of nodes that were declared failed and have not been reached since. They do
 *     not count towards the limit, because the other nodes already carry their load.
 * @param maxPercent the largest share of an address's nodes that is avoided as unresponsive
 */
record Avoidance(List<String> unresponsive, Set<String> returning, int maxPercent) {
  static final Avoidance NONE = new Avoidance(List.of(), Set.of(), 0);

  /** Returns the nodes to avoid among those that consume an address; never all of them. */
  Set<String> among(List<String> nodes) {
    if (nodes.size() < 2 || (unresponsive.isEmpty() && returning.isEmpty())) {
      return Set.of();
    }
    Set<String> candidates = new HashSet<>(nodes);
    Set<String> avoided = new HashSet<>();
    if (!returning.containsAll(candidates)) {
      nodes.stream().filter(returning::contains).forEach(avoided::add);
      candidates.removeAll(avoided);
    }
    avoided.addAll(AvoidedShare.select(candidates, unresponsive, maxPercent));
    return Collections.unmodifiableSet(avoided);
  }

  Set<String> nodes() {
    Set<String> all = new HashSet<>(unresponsive);
    all.addAll(returning);
    return all;
  }
}
