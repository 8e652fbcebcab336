package io.gossip.cli.demo;

import io.gossip.member.MemberState;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What the peers have seen since the last action: their views of the members, the responses to
 * their requests, and the starts of the singleton. Only intact peers count as witnesses, because a
 * broken one has no users. Thread-safe.
 */
final class Measurements {
  /** A request counts as waiting after this time. Some younger ones are always in progress. */
  private static final long WAITING_MILLIS = 500;

  private final LongSupplier clock;

  /** The time since which each witness has been intact. */
  private final Map<String, Long> intact = new HashMap<>();

  private final Map<String, Map<String, MemberState>> views = new HashMap<>();

  /** The peer that last answered for each key. */
  private final Map<String, String> servers = new TreeMap<>();

  /** The start of each unanswered request, by witness. */
  private final Map<String, List<Long>> unanswered = new HashMap<>();

  private final Set<String> singletons = new HashSet<>();
  private @Nullable Effect effect;
  private Period total = new Period(Long.MIN_VALUE);

  /** The parts of the total: the end of a pause or cut begins a second one. */
  private final List<Period> periods = new ArrayList<>(List.of(new Period(Long.MIN_VALUE)));

  /** The requests that were sent in a time range. A fault's timeouts can arrive after its end. */
  private final class Period {
    final long from;
    long until = Long.MAX_VALUE;
    long requests;
    long failures;
    long longestMillis;

    Period(long from) {
      this.from = from;
    }

    boolean includes(long start) {
      return start >= from && start < until;
    }

    void count(long start, boolean failed) {
      if (includes(start)) {
        requests++;
        failures += failed ? 1 : 0;
        longestMillis = Math.max(longestMillis, now() - start);
      }
    }

    JsonObject toJson() {
      long latest = now() - WAITING_MILLIS;
      long waiting =
          unanswered.values().stream()
              .flatMap(List::stream)
              .filter(start -> includes(start) && start <= latest)
              .count();
      return JsonObject.of(
              "requests", requests, "failures", failures, "longestMillis", longestMillis)
          .put("waiting", waiting);
    }
  }

  /** The effect of one action. Each time is in {@link #json} once it has been measured. */
  private static final class Effect {
    final String peer;
    final long start;
    final JsonObject json;
    final Set<String> unmoved;
    final int keys;
    boolean awaitsDeparture;
    boolean awaitsSingleton;
    boolean keysDue;
    boolean heals;
    @Nullable Long returningSince;

    Effect(String peer, long start, JsonObject json, Set<String> keys) {
      this.peer = peer;
      this.start = start;
      this.json = json;
      this.unmoved = keys;
      this.keys = keys.size();
    }
  }

  /** Takes a monotonic clock in milliseconds. */
  Measurements(LongSupplier clock) {
    this.clock = clock;
  }

  long now() {
    return clock.getAsLong();
  }

  /** Starts to measure an action that takes effect now. */
  synchronized void begin(Action action, String peer) {
    boolean running = intact.containsKey(peer) || action == Action.CRASH;
    JsonObject json = JsonObject.of("action", action.text(), "peer", peer);
    Effect begun = new Effect(peer, now(), json, new HashSet<>(running ? keysOf(peer) : List.of()));
    // Nothing can be measured about a failure that the others have already declared.
    begun.awaitsDeparture = running && !allSee(peer, state -> !state.present());
    begun.awaitsSingleton = singletons.size() == 1 && singletons.contains(peer);
    begun.heals = action == Action.PAUSE || action == Action.CUT;
    effect = begun;
    // The action also affects the requests in progress, except those of a fault that has ended.
    total = new Period(lastPeriod().from);
    periods.clear();
    periods.add(new Period(total.from));
    intact(peer, false);
  }

  /** Notes that a peer starts, resumes or is reconnected now. */
  synchronized void returning(String peer) {
    if (effect != null && effect.peer.equals(peer)) {
      long now = now();
      effect.returningSince = now;
      effect.json.put("returnMillis", now - effect.start);
      if (effect.heals) {
        lastPeriod().until = now;
        periods.add(new Period(now));
      }
      checkViews();
    }
  }

  private Period lastPeriod() {
    return periods.get(periods.size() - 1);
  }

  synchronized void intact(String peer, boolean value) {
    if (value) {
      intact.putIfAbsent(peer, now());
    } else {
      intact.remove(peer);
      unanswered.remove(peer);
    }
    checkViews();
  }

  /** Replaces a peer's view of the members. */
  synchronized void view(String observer, Map<String, MemberState> states) {
    views.put(observer, new HashMap<>(states));
    checkViews();
  }

  synchronized void saw(String observer, String member, MemberState state) {
    views.computeIfAbsent(observer, any -> new HashMap<>()).put(member, state);
    checkViews();
  }

  private void checkViews() {
    if (effect == null) {
      return;
    }
    if (effect.awaitsDeparture && allSee(effect.peer, state -> !state.present())) {
      effect.awaitsDeparture = false;
      effect.keysDue = true;
      effect.json.put("goneMillis", now() - effect.start);
    }
    Long since = effect.returningSince;
    if (since != null && allSee(effect.peer, state -> state == MemberState.ALIVE)) {
      effect.returningSince = null;
      effect.awaitsDeparture = false;
      effect.json.put("aliveMillis", now() - since);
    }
  }

  /**
   * Whether all witnesses see the member in a wanted state; false if there is no witness. A peer
   * that is leaving does not count, because it receives no further updates.
   */
  private boolean allSee(String member, Predicate<MemberState> wanted) {
    List<MemberState> seen =
        intact.keySet().stream()
            .filter(peer -> !peer.equals(member) && stateIn(peer, peer).present())
            .map(peer -> stateIn(peer, member))
            .toList();
    return !seen.isEmpty() && seen.stream().allMatch(wanted);
  }

  private MemberState stateIn(String observer, String member) {
    return views.getOrDefault(observer, Map.of()).getOrDefault(member, MemberState.LEFT);
  }

  /**
   * Returns the keys that have not moved, once, when their server is known to be gone. Unless they
   * are requested then, the measured time is mostly the wait for their next request.
   */
  synchronized List<String> keysToCheck(String caller) {
    if (effect == null || !effect.keysDue || !intact.containsKey(caller)) {
      return List.of();
    }
    effect.keysDue = false;
    return List.copyOf(effect.unmoved);
  }

  /** Notes that a request is sent now, and returns that time. */
  synchronized long sent(String caller) {
    long start = now();
    if (intact.containsKey(caller)) {
      unansweredOf(caller).add(start);
    }
    return start;
  }

  private List<Long> unansweredOf(String caller) {
    return unanswered.computeIfAbsent(caller, any -> new ArrayList<>());
  }

  synchronized void answered(String caller, String key, String server, long start) {
    if (!count(caller, start, false)) {
      return;
    }
    servers.put(key, server);
    if (effect != null
        && !server.equals(effect.peer)
        && effect.unmoved.remove(key)
        && effect.unmoved.isEmpty()) {
      effect.json.put("keysMillis", now() - effect.start);
    }
  }

  synchronized void failed(String caller, long start) {
    count(caller, start, true);
  }

  private boolean count(String caller, long start, boolean failed) {
    boolean counts = start >= intact.getOrDefault(caller, Long.MAX_VALUE);
    if (counts) {
      unansweredOf(caller).remove(Long.valueOf(start));
      total.count(start, failed);
      periods.forEach(period -> period.count(start, failed));
    }
    return counts;
  }

  /** Notes that an instance of the singleton has started or ended on a peer. */
  synchronized void singleton(String peer, boolean running) {
    if (!running) {
      singletons.remove(peer);
    } else if (singletons.add(peer) && effect != null && effect.awaitsSingleton) {
      effect.awaitsSingleton = false;
      effect.json.put("singletonPeer", peer).put("singletonMillis", now() - effect.start);
    }
  }

  synchronized boolean runsSingleton(String peer) {
    return singletons.contains(peer);
  }

  private List<String> keysOf(String peer) {
    return servers.keySet().stream().filter(key -> peer.equals(servers.get(key))).toList();
  }

  /** What one peer runs. */
  synchronized JsonObject ofPeer(String peer) {
    return JsonObject.of("keys", new JsonArray(keysOf(peer)), "singleton", runsSingleton(peer));
  }

  /** The requests since the last action, and that action's effect. */
  synchronized JsonObject toJson() {
    JsonObject json =
        total.toJson().put("periods", new JsonArray(periods.stream().map(Period::toJson).toList()));
    if (effect != null) {
      json.put(
          "effect",
          effect
              .json
              .copy()
              .put("elapsedMillis", now() - effect.start)
              .put("awaitsDeparture", effect.awaitsDeparture)
              .put("keys", effect.keys));
    }
    return json;
  }
}
