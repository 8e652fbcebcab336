package io.gossip.storage;

import io.gossip.bus.FailureCode;
import io.gossip.bus.internal.Film;
import io.gossip.bus.internal.FilmRequest;
import io.gossip.bus.internal.MemberJson;
import io.gossip.member.MemberEvent;
import io.gossip.monitoring.health.history.HistoryNote;
import io.gossip.storage.store.PeerStore;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.Callable;

/** Reads a part of the history as a film. */
final class StoredFilm {
  private final PeerStore store;
  private final String name;
  private final long now;

  /**
   * A reader.
   *
   * @param name of the peer whose history it is; empty if it has none yet
   * @param now epoch milliseconds: no film ends later
   */
  StoredFilm(PeerStore store, String name, long now) {
    this.store = store;
    this.name = name;
    this.now = now;
  }

  /** What is needed is read when this ends; to make the JSON of it is work for a worker. */
  Future<Callable<JsonObject>> read(FilmRequest asked) {
    return readWithCut(asked).map(Cut::json);
  }

  /**
   * A recording, and the time up to which it omits events; the requested start if it omits none.
   */
  record Cut(Callable<JsonObject> json, long cutAt) {}

  Future<Cut> readWithCut(FilmRequest asked) {
    long until = Math.max(asked.from(), Math.min(now, asked.until()));
    // Up to now is up to the last one: a clock that was ahead has given some a later time.
    long last = asked.until() < now ? until : Long.MAX_VALUE;
    return store
        .between(asked.from(), last, Film.MAX_EVENTS + 1)
        .compose(found -> film(asked.from(), until, MonotonicTimes.of(found, now)));
  }

  private Future<Cut> film(long from, long until, List<MemberEvent> found) {
    List<MemberEvent> events = Film.cut(found);
    boolean truncated = events.size() < found.size();
    long start =
        truncated ? Math.max(from, found.get(found.size() - events.size() - 1).at()) : from;
    return store
        .notes(start, until, HistoryNote.MAX_LISTED)
        .compose(
            notes ->
                store
                    .disagreements(start, until, Film.MAX_DISAGREEMENTS)
                    .compose(
                        apart ->
                            opening(start, until, events)
                                .<Callable<JsonObject>>map(
                                    opening ->
                                        () ->
                                            HistoryNote.addTo(
                                                Film.with(
                                                    apart, json(opening, until, events, truncated)),
                                                notes))))
        .map(json -> new Cut(json, start));
  }

  /** The moment at which a film begins, and the last event of each member up to then. */
  private record Opening(long at, List<MemberEvent> last) {}

  /** A film that is asked for from before the history begins where the history does. */
  private Future<Opening> opening(long start, long until, List<MemberEvent> events) {
    return store
        .lastOfEach(start)
        .compose(
            last -> {
              if (!last.isEmpty()) {
                return Future.succeededFuture(new Opening(start, last));
              }
              if (events.isEmpty()) {
                return store
                    .lastOfEach(until)
                    .map(all -> new Opening(newest(start, until, all), all));
              }
              MemberEvent first = events.get(0);
              return store
                  .lastOfEach(first.at() - 1)
                  .map(all -> new Opening(first.at(), before(first, all)));
            });
  }

  private static long newest(long start, long until, List<MemberEvent> events) {
    return Math.min(until, events.stream().mapToLong(MemberEvent::at).reduce(start, Math::max));
  }

  /** After a clock correction, events that follow the first can have an earlier time. */
  private static List<MemberEvent> before(MemberEvent first, List<MemberEvent> events) {
    return events.stream()
        .filter(event -> !event.run().equals(first.run()) || event.seq() < first.seq())
        .toList();
  }

  private JsonObject json(
      Opening opening, long until, List<MemberEvent> events, boolean truncated) {
    List<MemberEvent> last = opening.last();
    if (last.isEmpty() && events.isEmpty()) {
      throw FailureCode.NOT_FOUND.failure("no history is stored for that time");
    }
    MemberEvent before = last.isEmpty() ? events.get(0) : last.get(last.size() - 1);
    long seq = last.isEmpty() ? before.seq() - 1 : before.seq();
    JsonObject list = MemberJson.encodeList(before.run(), seq, Film.members(last));
    return Film.toJson(name, opening.at(), until, list, events, truncated);
  }
}
