package io.gossip.assembly;

import io.gossip.services.keyed.Conditions;
import io.gossip.services.keyed.KeyedEndpoint;
import io.gossip.services.keyed.KeyedMember;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * A snapshot of one keyed service on this member, at most one tick old.
 *
 * @param state idle (it only sends), joining, serving or draining
 * @param token the fencing token of new instances; 0 unless the service is exclusive
 * @param waitingRequests the requests that wait here for their keys
 * @param pendingRequests the requests made here that have not ended
 * @param members the members that own keys, sorted by name
 * @param counters by the lower-case names of {@link io.gossip.services.keyed.KeyedCounter}
 */
@NullMarked
public record KeyedStats(
    String service,
    String state,
    long token,
    int activeKeys,
    int maxActiveKeys,
    int waitingRequests,
    int pendingRequests,
    List<String> members,
    Conditions conditions,
    Map<String, Long> counters) {

  /** Returns the services that a member serves or sends to, by name. Thread-safe. */
  public static List<KeyedStats> of(LocalMember member) {
    return member.running().stream()
        .flatMap(services -> services.keyed.values().stream())
        .map(LocalKeyed::stats)
        .sorted(Comparator.comparing(KeyedStats::service))
        .toList();
  }

  /** Takes a snapshot, on the endpoint's thread. */
  public static KeyedStats of(String service, KeyedMember member) {
    KeyedEndpoint endpoint = member.endpoint();
    return new KeyedStats(
        service,
        endpoint.status().phase().name().toLowerCase(Locale.ROOT),
        endpoint.token(),
        endpoint.activeKeys(),
        member.settings().maxActiveKeys(),
        endpoint.waitingRequests(),
        endpoint.pendingRequests(),
        endpoint.servers(),
        member.conditions(),
        endpoint.counters());
  }
}
