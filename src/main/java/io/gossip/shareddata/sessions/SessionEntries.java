package io.gossip.shareddata.sessions;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.member.Bytes;
import io.gossip.shareddata.encoding.Values;
import io.gossip.shareddata.sessions.format.SessionChange;
import io.gossip.shareddata.sessions.format.StoredSession;
import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The map entries of the sessions, and the notes on those that have just ended. A key is the hash
 * of an ID, so that nobody can take over a session from a backup or an error message. Thread-safe.
 */
final class SessionEntries {
  /** The note after a logout. Any other has the key of the session's successor. */
  private static final String NO_SUCCESSOR = "";

  /** Precedes that key until the successor has taken over the values. */
  private static final String MOVING = "?";

  /** Covers the requests that a browser has sent before it received a new ID. */
  private static final long NOTE_MILLIS = 15_000;

  /** Outlasts the calls that follow a reservation. */
  private static final long RESERVATION_MILLIS = 30_000;

  private static final long SUCCESSOR_WAIT_MILLIS = 1_000;
  private static final long MAX_PAUSE_MILLIS = 500;

  private final SessionHost host;
  private final SessionLoop loop;

  SessionEntries(SessionHost host, SessionLoop loop) {
    this.host = host;
    this.loop = loop;
  }

  static String key(String id) {
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(id.getBytes(UTF_8));
      return Base64.getUrlEncoder().withoutPadding().encodeToString(hash);
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("Every JVM has SHA-256", e);
    }
  }

  /** The key of the successor, if a value of {@link SessionHost#find} names one. */
  static Optional<String> successorIn(@Nullable Bytes found) {
    String note =
        found == null || StoredSession.isEntry(found) ? NO_SUCCESSOR : Values.decode(found);
    return note.equals(NO_SUCCESSOR) ? Optional.empty() : Optional.of(note.replace(MOVING, ""));
  }

  private Future<AsyncMap<String, byte[]>> sessions() {
    return host.data().map(StoredSession.MAP);
  }

  private Future<AsyncMap<String, String>> notes() {
    return host.data().map(StoredSession.ENDED_MAP);
  }

  private static byte[] array(Bytes entry) {
    return Values.decode(entry);
  }

  private static StoredSession decode(byte[] array) {
    return StoredSession.decode(Values.encode(array));
  }

  Future<Void> put(String key, Bytes entry, long ttl) {
    return sessions().compose(map -> map.put(key, array(entry), ttl));
  }

  /**
   * Merges a change into a session that still exists.
   *
   * @param read an entry that the session has had
   * @return the keys that were in conflict; empty if the session has ended
   */
  Future<Optional<List<String>>> merge(String key, Bytes read, SessionChange change) {
    return host.merge(key, read, change)
        .compose(
            attempt -> {
              Bytes current = attempt.current();
              if (!attempt.applied()) {
                return compareAndSet(key, current == null ? null : array(current), change);
              }
              return Future.succeededFuture(
                  Optional.of(
                      current == null
                          ? List.of()
                          : change.conflicts(StoredSession.decode(current))));
            });
  }

  private Future<Optional<List<String>>> compareAndSet(
      String key, byte @Nullable [] expected, SessionChange change) {
    if (expected == null) {
      return Future.succeededFuture(Optional.empty());
    }
    StoredSession stored = decode(expected);
    if (change.isEmpty() && !stored.needsRenewal(change.time())) {
      return Future.succeededFuture(Optional.of(List.of()));
    }
    byte[] merged = array(change.mergedInto(stored).encode());
    return sessions()
        .compose(map -> map.replaceIfPresent(key, expected, merged, stored.ttlMillis()))
        .compose(
            replaced ->
                replaced
                    ? Future.succeededFuture(Optional.of(change.conflicts(stored)))
                    : sessions()
                        .compose(map -> map.get(key))
                        .compose(current -> compareAndSet(key, current, change)));
  }

  /** Nothing waits for the note: a logout must also work at the size limit. */
  Future<Void> delete(String key) {
    return remove(key)
        .onSuccess(
            removed ->
                removed.ifPresent(
                    _ -> notes().compose(map -> map.put(key, NO_SUCCESSOR, NOTE_MILLIS))))
        .mapEmpty();
  }

  /** Reserves the room for a session under its new key, and only then removes the old entry. */
  Future<Optional<StoredSession>> beginMove(String oldKey, String key, StoredSession reservation) {
    Future<?> noted =
        notes().compose(map -> map.putIfAbsent(oldKey, MOVING + key, NOTE_MILLIS)).otherwiseEmpty();
    return put(key, reservation.encode(), RESERVATION_MILLIS)
        .compose(_ -> noted)
        .compose(_ -> remove(oldKey))
        .map(removed -> removed.map(SessionEntries::decode));
  }

  private Future<Optional<byte[]>> remove(String key) {
    return sessions().compose(map -> map.remove(key)).map(Optional::ofNullable);
  }

  void moved(String oldKey, String key) {
    notes().compose(map -> map.put(oldKey, key, NOTE_MILLIS));
  }

  /** Whether a removed session continues under another ID, or does so shortly. */
  Future<Boolean> hasSuccessor(String key) {
    return poll(
        SUCCESSOR_WAIT_MILLIS,
        () ->
            notes()
                .compose(map -> map.get(key))
                .compose(
                    note ->
                        note == null || note.equals(NO_SUCCESSOR) || note.startsWith(MOVING)
                            ? Future.succeededFuture(false)
                            : sessions().compose(map -> map.get(note)).map(next -> next != null)));
  }

  /** Tests a condition after growing pauses, and returns whether it became true in time. */
  Future<Boolean> poll(long millis, Supplier<Future<Boolean>> condition) {
    return poll(millis, 1, condition);
  }

  private Future<Boolean> poll(long millis, long pause, Supplier<Future<Boolean>> condition) {
    long nextPause = Math.min(2 * pause, MAX_PAUSE_MILLIS);
    return loop.timer(pause)
        .compose(_ -> condition.get())
        .compose(
            met ->
                met || millis <= pause
                    ? Future.succeededFuture(met)
                    : poll(millis - pause, nextPause, condition));
  }

  Future<Void> clear() {
    return sessions().compose(AsyncMap::clear);
  }

  Future<Integer> size() {
    return sessions().compose(AsyncMap::size);
  }
}
