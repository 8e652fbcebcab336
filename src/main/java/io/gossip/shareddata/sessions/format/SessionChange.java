package io.gossip.shareddata.sessions.format;

import io.gossip.member.Bytes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * What one request has done to the encoded values of a session. Changes of different keys are
 * merged. Of two concurrent changes of one key, the first is kept, even if both wrote equal values:
 * each may have been an increment. An empty change only renews the session.
 *
 * @param before the values that the changed keys had
 * @param after the values that they have now
 * @param time in epoch milliseconds
 */
public record SessionChange(Map<String, Bytes> before, Map<String, Bytes> after, long time) {
  /** No entry has this version, so an encoded part never equals one. */
  private static final int PART = -1;

  /** Compares all values of a session at two times. */
  public static SessionChange between(
      Map<String, Bytes> earlier, Map<String, Bytes> later, long time) {
    return new SessionChange(differing(earlier, later), differing(later, earlier), time);
  }

  private static Map<String, Bytes> differing(Map<String, Bytes> kept, Map<String, Bytes> other) {
    Map<String, Bytes> result = new HashMap<>(kept);
    result.entrySet().removeIf(each -> Objects.equals(each.getValue(), other.get(each.getKey())));
    return result;
  }

  public static SessionChange renewal(long time) {
    return new SessionChange(Map.of(), Map.of(), time);
  }

  public static SessionChange decode(Bytes before, Bytes after) {
    StoredSession later = StoredSession.decode(after);
    return new SessionChange(
        StoredSession.decode(before).values(), later.values(), later.writtenAt());
  }

  public Bytes encodeBefore() {
    return new StoredSession(PART, 0, 0, time, before).encode();
  }

  public Bytes encodeAfter() {
    return new StoredSession(PART, 0, 0, time, after).encode();
  }

  public boolean isEmpty() {
    return before.isEmpty() && after.isEmpty();
  }

  /** The changed keys that another request has changed too. */
  public List<String> conflicts(StoredSession stored) {
    return keys().stream().filter(key -> conflicts(key, stored)).sorted().toList();
  }

  private boolean conflicts(String key, StoredSession stored) {
    return !Objects.equals(before.get(key), stored.values().get(key));
  }

  /** The stored session with this change, except for its {@link #conflicts}. */
  public StoredSession mergedInto(StoredSession stored) {
    Map<String, Bytes> merged = new HashMap<>(stored.values());
    for (String key : keys()) {
      if (!conflicts(key, stored)) {
        merged.compute(key, (_, _) -> after.get(key));
      }
    }
    int version = isEmpty() ? stored.version() : stored.version() + 1;
    return new StoredSession(version, stored.issuedAt(), stored.timeout(), time, merged);
  }

  private Set<String> keys() {
    Set<String> keys = new HashSet<>(before.keySet());
    keys.addAll(after.keySet());
    return keys;
  }
}
