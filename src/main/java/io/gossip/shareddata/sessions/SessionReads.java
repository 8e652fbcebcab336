package io.gossip.shareddata.sessions;

import io.gossip.member.Bytes;
import io.gossip.shareddata.sessions.PendingSaves.Report;
import io.gossip.shareddata.sessions.format.SessionChange;
import io.gossip.shareddata.sessions.format.StoredSession;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the session of a cookie, and waits only for a save that is under way. Thread-safe. */
final class SessionReads {
  /** How long a request waits for a save on a member that it cannot ask. */
  private static final long EARLIER_RELEASE_MILLIS = 2_000;

  private final SessionHost host;
  private final SessionEntries entries;
  private final SessionLoop loop;

  SessionReads(SessionHost host, SessionEntries entries, SessionLoop loop) {
    this.host = host;
    this.entries = entries;
    this.loop = loop;
  }

  /** The result has another ID than the cookie if the regeneration that issued it has failed. */
  Future<@Nullable SessionOrigin> find(SessionCookie cookie) {
    String key = SessionEntries.key(cookie.id());
    return awaitSaves(key, Set.of())
        .compose(_ -> host.find(key))
        .compose(found -> awaitEarlierRelease(cookie, key, found))
        .compose(
            found -> {
              SessionOrigin origin = origin(cookie.id(), key, found);
              if (cookie.isPlainId()) {
                return Future.succeededFuture(origin);
              }
              if (origin != null) {
                return Future.succeededFuture(confirmed(origin));
              }
              Optional<String> successor = SessionEntries.successorIn(found);
              return successor.isPresent()
                  ? host.find(successor.get()).map(next -> standIn(cookie, key, next))
                  : findNew(cookie, key);
            });
  }

  private Future<@Nullable SessionOrigin> findNew(SessionCookie cookie, String key) {
    return awaitSaves(key, Set.of(cookie.tag()))
        .compose(
            report ->
                !report.issued()
                    ? Future.succeededFuture()
                    : read(cookie.id())
                        .compose(
                            origin ->
                                origin == null && report.previousId() != null
                                    ? read(report.previousId())
                                    : Future.succeededFuture(origin)));
  }

  /**
   * Waits for the saves of a session on this member, and on the others with these tags. A member
   * that does not respond may have stored it.
   */
  Future<Report> awaitSaves(String key, Collection<Integer> tags) {
    List<Future<Report>> reports = new ArrayList<>(List.of(host.saves().await(key)));
    for (int tag : tags) {
      for (Future<Bytes> response : host.ask(tag, Bytes.ofText(key))) {
        reports.add(response.map(Report::decode).otherwise(new Report(true, null)));
      }
    }
    if (reports.size() == 1 && reports.getFirst().isComplete()) {
      return reports.getFirst();
    }
    return loop.resume(Future.all(reports))
        .map(_ -> reports.stream().map(Future::result).reduce(Report.NOTHING, Report::and));
  }

  private Future<@Nullable SessionOrigin> read(String id) {
    String key = SessionEntries.key(id);
    return host.find(key)
        .map(found -> origin(id, key, found))
        .map(origin -> origin == null ? null : confirmed(origin));
  }

  private static @Nullable SessionOrigin origin(String id, String key, @Nullable Bytes found) {
    if (found == null || !StoredSession.isEntry(found)) {
      return null;
    }
    StoredSession stored = StoredSession.decode(found);
    return stored.version() == StoredSession.RESERVATION
        ? null
        : new SessionOrigin(id, key, found, stored);
  }

  /** Renews an unconfirmed session at once, because the request may be slow, or save nothing. */
  private SessionOrigin confirmed(SessionOrigin origin) {
    if (!StoredSession.isUnconfirmed(origin.entry())) {
      return origin;
    }
    SessionChange renewal = SessionChange.renewal(host.data().now());
    entries.merge(origin.key(), origin.entry(), renewal);
    return origin.seeing(renewal.mergedInto(origin.seen()));
  }

  /**
   * An empty session with the old ID, which cannot be saved. Without a session, {@code
   * SessionHandler} would create one, whose cookie would replace that of the login.
   */
  private @Nullable SessionOrigin standIn(
      SessionCookie cookie, String key, @Nullable Bytes successor) {
    if (successor == null || !StoredSession.isEntry(successor)) {
      return null;
    }
    // A login in this request would pass the timeout on.
    long timeout = StoredSession.decode(successor).timeout();
    return SessionOrigin.of(
        cookie.id(),
        key,
        new StoredSession(1, cookie.issuedAt(), timeout, host.data().now(), Map.of()));
  }

  /** During a rolling upgrade, the cookie of a member of 0.9.0 names the version that it saves. */
  private Future<@Nullable Bytes> awaitEarlierRelease(
      SessionCookie cookie, String key, @Nullable Bytes found) {
    if (!host.hasEarlierRelease()
        || Math.abs(host.data().now() - cookie.issuedAt()) > PendingSaves.WAIT_MILLIS
        || shows(cookie, found)) {
      return Future.succeededFuture(found);
    }
    return entries
        .poll(EARLIER_RELEASE_MILLIS, () -> host.find(key).map(later -> shows(cookie, later)))
        .compose(_ -> host.find(key));
  }

  private static boolean shows(SessionCookie cookie, @Nullable Bytes found) {
    return found != null
        && (!StoredSession.isEntry(found)
            || StoredSession.decode(found).version() >= cookie.version());
  }
}
