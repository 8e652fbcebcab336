package io.gossip.core.state;

import io.gossip.core.message.StateDelta.Item;
import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;

/**
 * One key as it is held.
 *
 * @param value empty for a tombstone: the key was deleted, and others have to hear of it
 * @param since when we learned of it
 * @param endsAt when it expires, or when the tombstone is forgotten; {@link #NEVER} for a value
 *     without an end
 * @param remembered whether it is from an earlier run and not confirmed since
 */
record Held(
    String key,
    Bytes value,
    StateVersion version,
    long since,
    long endsAt,
    String channel,
    boolean remembered) {
  static final long NEVER = Long.MAX_VALUE;

  static Held of(Item item, long now, long tombstoneMillis) {
    long left = item.deleted() && item.ttlMillis() == 0 ? tombstoneMillis : item.ttlMillis();
    boolean endless = left == 0 || left > NEVER - now;
    return new Held(
        item.key(),
        item.value(),
        item.version(),
        now,
        endless ? NEVER : now + left,
        item.channel(),
        false);
  }

  /**
   * When a key of an earlier run expires. Its end was set by the clock of that run: if that has
   * been set back since, the key lives no longer than it was given at first.
   */
  static long endsAt(StateEntry remembered, long now) {
    if (remembered.expiresAt().isEmpty()) {
      return NEVER;
    }
    long end = remembered.expiresAt().getAsLong();
    return Math.min(end, now + Math.max(0, end - remembered.since()));
  }

  boolean tombstone() {
    return value.isEmpty();
  }

  /** Whether it is a value that lives for a while only. */
  boolean ends() {
    return !tombstone() && endsAt != NEVER;
  }

  boolean over(long now) {
    return endsAt <= now;
  }

  /** The same where the clock was set forward by so much. */
  Held later(long by) {
    long end = endsAt == NEVER ? NEVER : endsAt + by;
    return new Held(key, value, version, since + by, end, channel, remembered);
  }

  /** What it counts for in limits: the bytes of key and value. */
  int size() {
    return tombstone() ? 0 : size(key, value);
  }

  static int size(String key, Bytes value) {
    return key.getBytes(StandardCharsets.UTF_8).length + value.length();
  }

  Item item(long now) {
    return new Item(key, value, version, endsAt == NEVER ? 0 : Math.max(1, endsAt - now), channel);
  }

  /**
   * What is left when it expires: nobody who missed it may go on showing what it replaced.
   *
   * @param until when this too can be forgotten
   */
  Held expired(long until) {
    return new Held(key, Bytes.EMPTY, version, endsAt, until, channel, false);
  }

  /** The same with another version. */
  Held at(StateVersion other) {
    return new Held(key, value, other, since, endsAt, channel, remembered);
  }

  /**
   * The same where it is not sure that its owner has written it: whatever that says replaces it.
   */
  Held doubted() {
    return new Held(key, value, StateVersion.ZERO, since, endsAt, channel, true);
  }

  Held confirmed() {
    return remembered ? new Held(key, value, version, since, endsAt, channel, false) : this;
  }

  StateEntry entry(String owner) {
    return new StateEntry(
        owner,
        key,
        value,
        version,
        since,
        endsAt == NEVER || tombstone() ? OptionalLong.empty() : OptionalLong.of(endsAt),
        channel,
        remembered);
  }

  /** The same key, gone. */
  StateEntry gone(String owner, long now) {
    return new StateEntry(
        owner, key, Bytes.EMPTY, version, now, OptionalLong.empty(), channel, false);
  }
}
