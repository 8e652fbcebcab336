package io.gossip.bus.internal;

import io.gossip.keyed.Conditions;
import io.gossip.keyed.KeyedEndpoint;
import io.gossip.keyed.KeyedMember;
import io.gossip.keyed.Settings;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * A snapshot of one keyed service on this member, at most one tick old.
 *
 * @param state idle (it only sends), joining, serving or draining
 * @param token the fencing token of new instances; 0 unless the service is exclusive
 * @param waitingRequests the requests that wait here for their keys
 * @param pendingRequests the requests made here that have not ended
 * @param members the members that own keys, sorted by name
 * @param counters by the lower-case names of {@link io.gossip.keyed.KeyedCounter}
 */
@NullMarked
public record KeyedStats(
    String service,
    String state,
    boolean exclusive,
    long token,
    int activeKeys,
    int maxActiveKeys,
    int waitingRequests,
    int pendingRequests,
    List<String> members,
    Conditions conditions,
    Map<String, Long> counters) {

  private record Source(Supplier<KeyedStats> latest) implements Shareable {}

  /** Returns the services that this member serves or sends to, by name. Thread-safe. */
  public static List<KeyedStats> of(Vertx vertx, String prefix) {
    return sources(vertx, prefix).values().stream()
        .map(source -> source.latest.get())
        .sorted(Comparator.comparing(KeyedStats::service))
        .toList();
  }

  /** Takes a snapshot, on the endpoint's thread. */
  public static KeyedStats of(String service, KeyedMember member) {
    KeyedEndpoint endpoint = member.endpoint();
    Settings settings = member.settings();
    return new KeyedStats(
        service,
        endpoint.status().phase().name().toLowerCase(Locale.ROOT),
        settings.exclusive(),
        endpoint.token(),
        endpoint.activeKeys(),
        settings.maxActiveKeys(),
        endpoint.waitingRequests(),
        endpoint.pendingRequests(),
        endpoint.servers(),
        member.conditions(),
        endpoint.counters());
  }

  /** Adds a service for the rest of this Vert.x instance's life. */
  public static void register(
      Vertx vertx, String prefix, String service, Supplier<KeyedStats> latest) {
    sources(vertx, prefix).put(service, new Source(latest));
  }

  private static LocalMap<String, Source> sources(Vertx vertx, String prefix) {
    return vertx.sharedData().getLocalMap(KeyedStats.class.getName() + "." + prefix);
  }
}
