package io.gossip.core.state;

import io.gossip.core.message.StateDelta.Item;
import io.gossip.core.message.StateDelta.OfOwner;
import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import io.gossip.member.internal.LimitExceeded;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What this peer itself writes: versions, limits, and what others have to be told. */
final class OwnState {
  static final int MAX_KEY_BYTES = 255;

  /** Of one value: others take no larger one. */
  private static final int MAX_VALUE_BYTES = 64 * 1024;

  private final Holding holding;
  private final Quota quota;
  private final StateConfig config;
  private final StateAuthenticator proofs;
  private StateVersion latest = StateVersion.ZERO;

  /** The keys of the last write. */
  private Set<String> last = Set.of();

  OwnState(Holding holding, Quota quota, StateConfig config, StateAuthenticator proofs) {
    this.holding = holding;
    this.quota = quota;
    this.config = config;
    this.proofs = proofs;
  }

  /**
   * Starts a generation above all that is remembered. What an earlier run wrote with a clock that
   * was years ahead is written anew: nobody would take it in, nor anything after it.
   */
  void start(long now, List<StateEntry> remembered) {
    long generation = Math.max(1, now);
    for (StateEntry entry : remembered) {
      if (Owners.plausible(now, entry.version())) {
        generation = Math.max(generation, entry.version().generation() + 1);
      }
    }
    latest = new StateVersion(generation, 0);
    for (StateEntry entry : remembered) {
      long endsAt = Held.endsAt(entry, now);
      if (endsAt > now && !entry.gone()) {
        boolean kept = Owners.plausible(now, entry.version());
        latest = kept ? latest : latest.next();
        holding.put(
            new Held(
                entry.key(),
                entry.value(),
                kept ? entry.version() : latest,
                entry.since(),
                endsAt,
                entry.channel(),
                false));
      }
    }
    holding.known().raiseFloor(latest);
    if (holding.values() > 0) {
      holding.known().advance(latest);
    }
  }

  /**
   * Somebody holds of us what is not from this run: an earlier run whose store is lost, or a clock
   * that went back. Begins a generation above it, which makes all that we do not hold go. What we
   * hold gets its version, as others may know the same keys with a later one.
   *
   * @return whether it was above all that we have written
   */
  boolean outbid(StateVersion heard) {
    boolean silent = holding.known().complete().equals(StateVersion.ZERO);
    if (!silent && !heard.after(holding.known().complete())) {
      return false;
    }
    boolean above = heard.after(latest);
    if (above) {
      latest = new StateVersion(heard.generation() + 1, 0);
      last = Set.of(); // the next change has to begin below, or nobody could apply it at once
      holding.known().raiseFloor(latest);
      List.copyOf(holding.all()).forEach(held -> holding.put(held.at(latest)));
    }
    holding.known().advance(latest);
    return above;
  }

  /**
   * Writes keys as one change, which others apply as a whole; the answer is what they have to be
   * told.
   *
   * @param ttlMillis they live; 0 for ever
   */
  OfOwner setAll(long now, Map<String, Bytes> newValues, long ttlMillis, String channel) {
    if (newValues.isEmpty()) {
      throw new IllegalArgumentException("a change must contain at least one key");
    }
    newValues.forEach((key, value) -> check(key, value, channel));
    quota.check(newValues);
    long endsAt = ttlMillis == 0 || ttlMillis > Held.NEVER - now ? Held.NEVER : now + ttlMillis;
    StateVersion version = latest.next();
    List<Held> written = new ArrayList<>(newValues.size());
    new TreeMap<>(newValues)
        .forEach(
            (key, value) ->
                written.add(new Held(key, value, version, now, endsAt, channel, false)));
    return write(now, written);
  }

  /** Deletes a key; {@code null} if there is none. */
  OfOwner delete(long now, String key) {
    Held old = holding.get(key);
    if (old == null || old.tombstone()) {
      return null;
    }
    long endsAt = now + config.tombstoneMillis();
    Held tombstone = new Held(key, Bytes.EMPTY, latest.next(), now, endsAt, old.channel(), false);
    return write(now, List.of(tombstone));
  }

  /** Writes what has one version. */
  private OfOwner write(long now, List<Held> written) {
    List<Item> items = new ArrayList<>(written.size());
    Set<String> keys = new HashSet<>();
    for (Held held : written) {
      keys.add(held.key());
      items.add(held.item(now));
    }
    // Who writes other keys each time need not look through all of them.
    StateVersion before =
        last.isEmpty() || !Collections.disjoint(last, keys) ? holding.latestBut(keys) : latest;
    last = keys;
    latest = written.get(0).version();
    written.forEach(holding::put);
    holding.known().advance(latest);
    OfOwner change = new OfOwner(holding.owner, holding.known().floor(), before, latest, 0, items);
    holding.trimTombstones();
    return proofs.sign(now, holding, change);
  }

  private void check(String key, Bytes value, String channel) {
    int keyBytes = key.getBytes(StandardCharsets.UTF_8).length;
    if (keyBytes == 0 || keyBytes > MAX_KEY_BYTES) {
      throw new IllegalArgumentException(
          "key must be 1 to " + MAX_KEY_BYTES + " bytes long, was " + keyBytes);
    }
    if (value.isEmpty()) {
      throw new IllegalArgumentException("value must not be empty");
    }
    if (!channel.isEmpty() && !Channels.named(channel)) {
      throw new IllegalArgumentException(
          "channel must be 1 to 64 letters, digits or _.:-, was " + channel);
    }
    if (key.equals(Channels.KEY) && !(Channels.valid(value) && channel.isEmpty())) {
      throw new IllegalArgumentException(
          "the key channels must not be restricted to a channel, and must be an array"
              + " of names of 1 to 64 letters, digits or _.:-, was "
              + value.text());
    }
    if (!Quota.ofApplication(key) && value.length() > MAX_VALUE_BYTES) {
      throw new LimitExceeded("the value of " + key, value.length(), MAX_VALUE_BYTES);
    }
  }
}
