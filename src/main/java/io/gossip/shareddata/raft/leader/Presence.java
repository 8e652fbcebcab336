package io.gossip.shareddata.raft.leader;

import io.gossip.member.internal.Newest;
import io.gossip.shareddata.raft.model.Host;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Tracks since when IDs have been absent. */
final class Presence {
  static final int MAX_ABSENT = 10_000;

  private final Host host;
  private final Map<String, Long> vanishedAt = Newest.added(MAX_ABSENT);
  private final Map<String, Long> missedAt = Newest.added(MAX_ABSENT);
  private List<String> present = List.of();

  Presence(Host host) {
    this.host = host;
  }

  /** Returns whether the list has changed. */
  boolean update(List<String> ids) {
    if (ids.equals(present)) {
      return false;
    }
    Set<String> current = new HashSet<>(ids);
    present.stream()
        .filter(id -> !current.contains(id))
        .forEach(id -> vanishedAt.put(id, host.now()));
    vanishedAt.keySet().removeAll(current);
    missedAt.keySet().removeAll(current);
    present = ids;
    return true;
  }

  boolean present(String id) {
    return present.contains(id);
  }

  /** Whether the ID was present once and is absent now. */
  boolean vanished(String id) {
    return vanishedAt.containsKey(id);
  }

  Stream<String> vanishedSince(long time) {
    return vanishedAt.entrySet().stream()
        .filter(each -> each.getValue() >= time)
        .map(Map.Entry::getKey);
  }

  /** Whether the ID has been absent for this long, counted from the first such query. */
  boolean absentFor(String id, long millis) {
    return !present.contains(id)
        && host.now() - missedAt.computeIfAbsent(id, first -> host.now()) >= millis;
  }
}
