package io.gossip.monitoring.health;

import io.gossip.bus.internal.PeerStatus;
import io.gossip.member.Member;
import io.gossip.monitoring.health.history.HistoryNote;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;

/**
 * What a peer knows at one moment: the input of {@link Health#of}.
 *
 * @param now epoch milliseconds
 * @param members the member list, including this peer
 * @param stats the reply of {@code gossip.stats}; empty if unknown. Its measurements are removed,
 *     because a change of one does not start an evaluation
 * @param drift the reply of {@code gossip.drift}; empty if unknown
 * @param notes recent name conflicts and recoveries, oldest first
 * @param refusing failed members whose hosts refused connections
 * @param changedAt epoch milliseconds of the last member event; 0 if unknown
 * @param serverFindings problems of the HTTP server itself
 */
public record Observation(
    long now,
    List<Member> members,
    JsonObject stats,
    JsonObject drift,
    List<HistoryNote> notes,
    Set<String> refusing,
    long changedAt,
    List<Finding> serverFindings) {
  public Observation {
    stats = PeerStatus.withoutMeasurements(stats);
  }

  /** An observation that consists of a member list and statistics only. */
  public static Observation of(long now, List<Member> members, JsonObject stats) {
    long changedAt = members.stream().mapToLong(Member::since).max().orElse(0);
    return new Observation(
        now, members, stats, new JsonObject(), List.of(), Set.of(), changedAt, List.of());
  }
}
