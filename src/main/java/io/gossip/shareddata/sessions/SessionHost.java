package io.gossip.shareddata.sessions;

import io.gossip.assembly.MemberData;
import io.gossip.member.Bytes;
import io.gossip.shareddata.encoding.EncodedMap.Attempt;
import io.gossip.shareddata.encoding.Values;
import io.gossip.shareddata.sessions.format.SessionChange;
import io.gossip.shareddata.sessions.format.StoredSession;
import io.vertx.core.Future;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the session stores of one member need from it. The defaults are those of a single member
 * with plain maps. Thread-safe.
 */
public interface SessionHost {
  /** Shared data that can keep sessions. */
  interface Source extends MemberData {
    SessionHost sessions();
  }

  /** The host of a member that has no peers. */
  record Alone(MemberData data, PendingSaves saves) implements SessionHost {}

  /** The number by which cookies name a member. Several members can have the same one. */
  static int tagOf(String member) {
    return Math.floorMod(member.hashCode(), SessionCookie.TAGS);
  }

  MemberData data();

  PendingSaves saves();

  /** This member's {@linkplain #tagOf tag}. */
  default int tag() {
    return 0;
  }

  /** Calls the {@link #saves} of the other members with this tag. Completes on any thread. */
  default List<Future<Bytes>> ask(int tag, Bytes request) {
    return List.of();
  }

  /** Whether a member is present that has no {@link #saves} to ask. */
  default boolean hasEarlierRelease() {
    return false;
  }

  /** Whether the backend removes unconfirmed sessions when it needs their room. */
  default boolean evicts() {
    return false;
  }

  default int maxValueBytes() {
    return Integer.MAX_VALUE;
  }

  /** Returns the encoded entry of a session, or else its encoded note. */
  default Future<@Nullable Bytes> find(String key) {
    return get(StoredSession.MAP, key)
        .compose(
            entry ->
                entry == null ? get(StoredSession.ENDED_MAP, key) : Future.succeededFuture(entry));
  }

  private Future<@Nullable Bytes> get(String map, String key) {
    return data()
        .<String, Object>map(map)
        .compose(entries -> entries.get(key))
        .map(value -> value == null ? null : Values.encode(value));
  }

  /**
   * Merges a change into a session with one call, if the backend can.
   *
   * @param read an entry that the session has had
   * @return if it was applied, the previous entry in case of a conflict. Otherwise an entry that
   *     the session has had, or none if it has ended
   */
  default Future<Attempt> merge(String key, Bytes read, SessionChange change) {
    return Future.succeededFuture(new Attempt(false, read));
  }
}
