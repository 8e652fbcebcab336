package io.gossip.shareddata.sessions;

import io.gossip.member.Bytes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What one request has done to the encoded values of a session. Changes of different keys are
 * merged. Of two concurrent changes of one key, the first is kept, even if both wrote equal values:
 * each may have been an increment.
 */
record SessionChange(Map<String, Bytes> before, Map<String, Bytes> after) {
  boolean isEmpty() {
    return before.equals(after);
  }

  /** The changed keys that another request has changed too. */
  List<String> conflicts(Map<String, Bytes> stored) {
    return changed().filter(key -> differ(key, stored, before)).sorted().toList();
  }

  /** The stored values with this change, except for its {@link #conflicts}. */
  Map<String, Bytes> mergedInto(Map<String, Bytes> stored) {
    return applied(changed().filter(key -> !differ(key, stored, before)), stored);
  }

  /** The stored values with all of this change. */
  Map<String, Bytes> forcedInto(Map<String, Bytes> stored) {
    return applied(changed(), stored);
  }

  private Map<String, Bytes> applied(Stream<String> keys, Map<String, Bytes> stored) {
    Map<String, Bytes> result = new HashMap<>(stored);
    keys.forEach(key -> result.compute(key, (_, _) -> after.get(key)));
    return result;
  }

  private Stream<String> changed() {
    return Stream.concat(before.keySet().stream(), after.keySet().stream())
        .distinct()
        .filter(key -> differ(key, before, after));
  }

  private static boolean differ(String key, Map<String, Bytes> one, Map<String, Bytes> other) {
    return !Objects.equals(one.get(key), other.get(key));
  }
}
