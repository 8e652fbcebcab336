package io.gossip.shareddata.sessions;

import io.gossip.member.Bytes;
import io.gossip.shareddata.sessions.format.StoredSession;
import java.util.Map;

/**
 * What a request's copy of a session has last read or written.
 *
 * @param key the key of the entry with this ID
 * @param entry an entry that the session has had
 * @param seen the session at that time, without the values that other requests have merged in
 */
record SessionOrigin(String id, String key, Bytes entry, StoredSession seen) {
  static SessionOrigin of(String id, String key, StoredSession stored) {
    return new SessionOrigin(id, key, stored.encode(), stored);
  }

  Map<String, Bytes> values() {
    return seen.values();
  }

  SessionOrigin seeing(StoredSession later) {
    return new SessionOrigin(id, key, entry, later);
  }
}
