package io.gossip.shareddata.sessions;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.assembly.MemberData;
import io.gossip.member.internal.Newest;
import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Collections;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The map entries of the sessions. A key is the hash of an ID, so that nobody can take over a
 * session from a backup or an error message. Thread-safe.
 */
final class SessionEntries {
  private static final String SESSIONS = "__vertx.gossip.sessions";

  /** For each recently deleted session, the key of its successor, or {@link #NO_SUCCESSOR}. */
  private static final String ENDED = "__vertx.gossip.endedSessions";

  private static final String NO_SUCCESSOR = "";
  private static final long ENDED_MILLIS = 60_000;
  private static final long SUCCESSOR_WAIT_MILLIS = 1_000;
  private static final long MAX_PAUSE_MILLIS = 500;

  private final MemberData data;
  private final LongFunction<Future<?>> timer;

  /**
   * {@code SessionHandler} deletes the old ID of a regenerated session, and saves the session as
   * soon as that has completed. These are the deleted entries, for that save.
   */
  private final Map<String, byte[]> deleted = Collections.synchronizedMap(Newest.added(32));

  SessionEntries(MemberData data, LongFunction<Future<?>> timer) {
    this.data = data;
    this.timer = timer;
  }

  private Future<AsyncMap<String, byte[]>> sessions() {
    return data.map(SESSIONS);
  }

  private Future<AsyncMap<String, String>> ended() {
    return data.map(ENDED);
  }

  Future<byte @Nullable []> get(String id) {
    return sessions().compose(map -> map.get(key(id)));
  }

  /** Like {@link #get}, but waits for the write that the cookie announces. */
  Future<byte @Nullable []> await(SessionCookie cookie) {
    long pending = cookie.pendingMillis(data.now());
    return get(cookie.id())
        .compose(
            entry ->
                pending == 0
                    ? Future.succeededFuture(entry)
                    : isSettled(cookie, entry)
                        .compose(
                            settled ->
                                settled ? Future.succeededFuture(entry) : poll(cookie, pending)));
  }

  private Future<byte @Nullable []> poll(SessionCookie cookie, long millis) {
    String id = cookie.id();
    return poll(() -> get(id).compose(entry -> isSettled(cookie, entry)), millis, 1)
        .compose(_ -> get(id));
  }

  private Future<Boolean> isSettled(SessionCookie cookie, byte @Nullable [] entry) {
    if (entry != null) {
      return Future.succeededFuture(StoredSession.versionOf(entry) >= cookie.version());
    }
    return cookie.version() > 1
        ? Future.succeededFuture(true)
        : successor(cookie.id()).map(key -> key != null);
  }

  /** Returns whether the condition became true in time. */
  private Future<Boolean> poll(Supplier<Future<Boolean>> condition, long millis, long pause) {
    long nextPause = Math.min(2 * pause, MAX_PAUSE_MILLIS);
    return timer
        .apply(pause)
        .compose(_ -> condition.get())
        .compose(
            met ->
                met || millis <= pause
                    ? Future.succeededFuture(met)
                    : poll(condition, millis - pause, nextPause));
  }

  Future<Void> put(String id, byte[] entry, long ttl) {
    return sessions().compose(map -> map.put(key(id), entry, ttl));
  }

  Future<Boolean> replace(String id, byte[] expected, byte[] entry, long ttl) {
    return sessions().compose(map -> map.replaceIfPresent(key(id), expected, entry, ttl));
  }

  Future<Void> delete(String id) {
    return remove(id).onSuccess(entry -> deleted.compute(id, (_, _) -> entry)).mapEmpty();
  }

  /** Deletes an entry, unless {@link #delete} has just done so, and returns it. */
  Future<byte @Nullable []> take(String id) {
    byte[] entry = deleted.remove(id);
    return entry == null ? remove(id) : Future.succeededFuture(entry);
  }

  /** Nothing waits for the note in {@link #ENDED}: a logout must also work at the size limit. */
  private Future<byte @Nullable []> remove(String id) {
    return sessions()
        .compose(map -> map.remove(key(id)))
        .onSuccess(
            entry -> {
              if (entry != null) {
                ended().compose(map -> map.putIfAbsent(key(id), NO_SUCCESSOR, ENDED_MILLIS));
              }
            });
  }

  void moved(String oldId, String newId) {
    ended().compose(map -> map.put(key(oldId), key(newId), ENDED_MILLIS));
  }

  /** Whether a deleted session continues under another ID, or does so shortly. */
  Future<Boolean> hasSuccessor(String id) {
    return poll(
        () ->
            successor(id)
                .compose(
                    key ->
                        key == null || key.equals(NO_SUCCESSOR)
                            ? Future.succeededFuture(false)
                            : sessions().compose(map -> map.get(key)).map(entry -> entry != null)),
        SUCCESSOR_WAIT_MILLIS,
        1);
  }

  private Future<@Nullable String> successor(String id) {
    return ended().compose(map -> map.get(key(id)));
  }

  Future<Void> clear() {
    return sessions().compose(AsyncMap::clear);
  }

  Future<Integer> size() {
    return sessions().compose(AsyncMap::size);
  }

  private static String key(String id) {
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(id.getBytes(UTF_8));
      return Base64.getUrlEncoder().withoutPadding().encodeToString(hash);
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("Every JVM has SHA-256", e);
    }
  }
}
