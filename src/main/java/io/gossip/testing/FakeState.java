package io.gossip.testing;

import io.gossip.bus.StateList;
import io.gossip.bus.internal.StatePublisher;
import io.gossip.bus.internal.StateRequests;
import io.gossip.bus.internal.StateSetRequest;
import io.gossip.bus.internal.TransientKeys;
import io.gossip.core.crdt.KnownValue;
import io.gossip.core.crdt.KnownValues;
import io.gossip.member.Bytes;
import io.gossip.member.Member;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import io.gossip.member.internal.LimitExceeded;
import io.gossip.services.singleton.Marker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The shared state of a fake cluster by owner, with the limits of a real one. */
final class FakeState {
  private static final int MAX_BYTES = 65_536;
  private static final int MAX_KEYS = 1_000;

  private final Map<String, Map<String, StateEntry>> owners = new TreeMap<>();
  private final Map<String, StateVersion> versions = new TreeMap<>();
  private final String self;
  private final Predicate<String> live;
  private final StatePublisher publisher;
  private long generation = System.currentTimeMillis();

  /**
   * Starts without entries.
   *
   * @param live whether a member is alive or suspect
   * @param publish receives each change
   */
  FakeState(String self, Predicate<String> live, Consumer<StateEntry> publish) {
    this.self = self;
    this.live = live;
    this.publisher = new StatePublisher(entry -> live.test(entry.peer()), publish);
  }

  /**
   * Writes a key.
   *
   * @param ttlMillis 0 for no expiry
   */
  StateEntry set(String owner, String key, Bytes value, long ttlMillis, String channel) {
    return setAll(owner, Map.of(key, value), ttlMillis, channel).getFirst();
  }

  /** Writes keys with one version, or none of them if they do not fit. */
  List<StateEntry> setAll(String owner, Map<String, Bytes> values, long ttlMillis, String channel) {
    Map<String, StateEntry> keys = owners.computeIfAbsent(owner, any -> new TreeMap<>());
    check(keys, values);
    long now = System.currentTimeMillis();
    StateVersion version = next(owner);
    OptionalLong expiry = ttlMillis == 0 ? OptionalLong.empty() : OptionalLong.of(now + ttlMillis);
    List<StateEntry> written = new ArrayList<>();
    values.forEach(
        (key, value) ->
            written.add(new StateEntry(owner, key, value, version, now, expiry, channel, false)));
    written.forEach(entry -> keys.put(entry.key(), entry));
    written.forEach(publisher::stateChanged);
    return written;
  }

  /** Writes a key as a run of its owner has requested. */
  StateEntry set(String owner, String run, StateSetRequest request) {
    Bytes value =
        request.isTransient() ? TransientKeys.mark(request.value(), run) : request.value();
    return set(owner, request.key(), value, request.ttlMillis(), request.channel());
  }

  /**
   * Deletes the application's transient keys. Those of leaders, singletons and keyed services stay,
   * because no code runs on a fake member that would write them again.
   */
  void deleteTransientKeys(String owner) {
    List<StateEntry> entries =
        owners.getOrDefault(owner, Map.of()).values().stream()
            .filter(entry -> !TransientKeys.ofService(entry))
            .toList();
    TransientKeys.of(owner, entries).forEach(key -> delete(owner, key));
  }

  void memberChanged(Member member) {
    publisher.memberChanged(member);
  }

  Optional<StateEntry> get(String owner, String key) {
    return Optional.ofNullable(owners.getOrDefault(owner, Map.of()).get(key));
  }

  /** Returns the entries of all members for one key. */
  List<StateEntry> all(String key) {
    return owners.keySet().stream().flatMap(owner -> get(owner, key).stream()).toList();
  }

  /** False if there is no such key. */
  boolean delete(String owner, String key) {
    StateEntry old = owners.getOrDefault(owner, new TreeMap<>()).remove(key);
    if (old != null) {
      publisher.stateChanged(gone(old, next(owner)));
    }
    return old != null;
  }

  /** Serves a request to delete a key. That of a register or set deletes the value instead. */
  boolean deleteOwn(String key) {
    long now = System.currentTimeMillis();
    Optional<KnownValue<?>> value = value(now, key);
    if (value.filter(known -> known.exists(now)).isPresent()) {
      set(self, key, value.get().deletion(now), 0, "");
      return true;
    }
    return value.filter(known -> known.hasPartOf(self)).isEmpty() && delete(self, key);
  }

  private Optional<KnownValue<?>> value(long now, String key) {
    KnownValues values = new KnownValues(self);
    owners.keySet().forEach(owner -> get(owner, key).ifPresent(part -> values.update(now, part)));
    return values.get(key);
  }

  /** Deletes a key unless it was written again. */
  void expire(StateEntry entry) {
    if (get(entry.peer(), entry.key()).filter(entry::equals).isPresent()) {
      delete(entry.peer(), entry.key());
    }
  }

  /** Removes all keys of a member. This peer takes over its parts of registers and sets. */
  void forget(String owner) {
    long now = System.currentTimeMillis();
    for (String key : List.copyOf(owners.getOrDefault(owner, Map.of()).keySet())) {
      value(now, key)
          .filter(known -> !known.coveredBy(now, other -> !other.equals(owner)))
          .ifPresent(known -> set(self, key, known.copy(now), 0, ""));
      delete(owner, key);
    }
    owners.remove(owner);
    versions.remove(owner);
  }

  /** Simulates a restart without a store, in which a peer loses its own keys. */
  void restart(String owner) {
    deleteTransientKeys(owner);
    generation = Math.max(generation + 1, System.currentTimeMillis());
    owners.remove(owner);
    versions.remove(owner);
  }

  StateList list() {
    List<StateEntry> entries = new ArrayList<>();
    owners.values().forEach(keys -> entries.addAll(keys.values()));
    return new StateList(versions, entries);
  }

  /** Serves a request for a list. */
  StateList list(Object body) {
    StateList asked = StateRequests.listing(body).select(list());
    String prefix = StateRequests.prefix(body);
    Predicate<String> listed = StateRequests.live(body) ? live : owner -> true;
    Map<String, StateVersion> listedOwners = new TreeMap<>(asked.peers());
    listedOwners.keySet().removeIf(listed.negate());
    return new StateList(
        listedOwners,
        asked.entries().stream()
            .filter(entry -> listed.test(entry.peer()) && entry.key().startsWith(prefix))
            .toList());
  }

  private StateVersion next(String owner) {
    return versions.merge(owner, new StateVersion(generation, 1), (old, first) -> old.next());
  }

  private static void check(Map<String, StateEntry> keys, Map<String, Bytes> values) {
    int bytes =
        values.entrySet().stream().mapToInt(one -> size(one.getKey(), one.getValue())).sum();
    int count = values.size();
    for (StateEntry entry : keys.values()) {
      // As in a real peer, singletons and jobs take no room from the application.
      if (!values.containsKey(entry.key()) && !entry.key().startsWith(Marker.PREFIX)) {
        bytes += size(entry.key(), entry.value());
        count++;
      }
    }
    if (bytes > MAX_BYTES) {
      throw new LimitExceeded("the state of this peer", bytes, MAX_BYTES);
    }
    if (count > MAX_KEYS) {
      throw new LimitExceeded("the state of this peer", count, MAX_KEYS, "keys");
    }
  }

  private static int size(String key, Bytes value) {
    return Bytes.ofText(key).length() + value.length();
  }

  private static StateEntry gone(StateEntry old, StateVersion version) {
    return new StateEntry(
        old.peer(),
        old.key(),
        Bytes.EMPTY,
        version,
        System.currentTimeMillis(),
        OptionalLong.empty(),
        old.channel(),
        false);
  }
}
