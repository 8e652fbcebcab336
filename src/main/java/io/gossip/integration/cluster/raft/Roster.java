package io.gossip.integration.cluster.raft;

import io.gossip.member.Newest;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Tracks which nodes are absent, leaving or unable to host a replica. */
final class Roster {
  private static final int MAX_ABSENT = 10_000;

  private final Host host;
  private final Set<String> unable = new HashSet<>();
  private final Map<String, Long> vanishedAt = Newest.added(MAX_ABSENT);
  private final Map<String, Long> missedAt = Newest.added(MAX_ABSENT);

  /** The value says whether the node can wait for a replacement. */
  private final Map<String, Boolean> leaving = Newest.added(MAX_ABSENT);

  private List<String> present = List.of();
  private int requiredLevel;
  private long lastLeaveAt = Long.MIN_VALUE;

  Roster(Host host) {
    this.host = host;
  }

  void update() {
    List<String> nodes = host.nodes();
    if (!nodes.equals(present)) {
      Set<String> current = new HashSet<>(nodes);
      present.stream()
          .filter(node -> !current.contains(node))
          .forEach(node -> vanishedAt.put(node, host.now()));
      vanishedAt.keySet().removeAll(current);
      missedAt.keySet().removeAll(current);
      unable.removeIf(vanishedAt::containsKey);
      present = nodes;
    }
  }

  /** Whether the node was present once and is absent now. */
  boolean vanished(String node) {
    return vanishedAt.containsKey(node);
  }

  Stream<String> vanishedSince(long time) {
    return vanishedAt.entrySet().stream()
        .filter(each -> each.getValue() >= time)
        .map(Map.Entry::getKey);
  }

  /** Whether the node has been absent for this long, counted from the first such query. */
  boolean absentFor(String node, long millis) {
    return !present.contains(node)
        && host.now() - missedAt.computeIfAbsent(node, first -> host.now()) >= millis;
  }

  void requireLevel(int level) {
    requiredLevel = level;
  }

  void markUnable(String node) {
    unable.add(node);
  }

  void markLeaving(String node, boolean canWait) {
    if (!leaving.containsKey(node)) {
      lastLeaveAt = host.now();
    }
    leaving.merge(node, canWait, Boolean::logicalAnd);
  }

  boolean leaving(String node) {
    return leaving.containsKey(node);
  }

  boolean canWait(String node) {
    return leaving.getOrDefault(node, true);
  }

  /** When the latest leave was first announced. */
  long lastLeaveAt() {
    return lastLeaveAt;
  }

  /** The present nodes that can host a replica. */
  List<String> able() {
    return host.nodes().stream().filter(node -> !unable.contains(node)).toList();
  }

  /** The present nodes that can host a replica of the current group and are not leaving. */
  List<String> staying() {
    return able().stream()
        .filter(node -> !leaving(node) && host.featureLevel(node) >= requiredLevel)
        .toList();
  }
}
