package io.gossip.storage;

import io.gossip.bus.internal.FailureEvents;
import io.gossip.bus.internal.Film;
import io.gossip.bus.internal.FilmRequest;
import io.gossip.bus.internal.MemberJson;
import io.gossip.member.MemberEvent;
import io.gossip.monitoring.health.history.BeforeFilm;
import io.gossip.monitoring.health.history.HistoryNote;
import io.gossip.monitoring.health.history.HistoryStart;
import io.gossip.storage.store.PeerStore;
import io.vertx.core.Future;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Reads a period for its history: the recording, and the failures and findings that newer updates
 * and user events have displaced from it.
 */
@NullMarked
final class StoredPeriod {
  private final PeerStore store;
  private final StoredFilm films;
  private final long now;

  StoredPeriod(PeerStore store, String name, long now) {
    this.store = store;
    this.films = new StoredFilm(store, name, now);
    this.now = now;
  }

  /** Reads everything, and returns the task that builds the reply on a worker. */
  Future<Callable<JsonObject>> read(FilmRequest asked) {
    return store
        .start()
        .compose(
            start ->
                store
                    .notesWithoutUserEvents(
                        asked.from(), Math.min(now, asked.until()), HistoryNote.MAX_LISTED)
                    .compose(notes -> read(asked, start.within(asked.from()), notes)));
  }

  private Future<Callable<JsonObject>> read(
      FilmRequest asked, HistoryStart start, List<HistoryNote> notes) {
    return films
        .readWithCut(asked)
        .compose(
            film ->
                failures(asked.from(), film.cutAt())
                    .map(found -> () -> reply(film.json(), notes, found, start)));
  }

  private Future<List<MemberEvent>> failures(long from, long until) {
    return until > from
        ? store.failures(from, until, Film.MAX_EVENTS)
        : Future.succeededFuture(List.of());
  }

  private JsonObject reply(
      Callable<JsonObject> film,
      List<HistoryNote> notes,
      List<MemberEvent> found,
      HistoryStart start)
      throws Exception {
    JsonObject json;
    try {
      json = film.call();
    } catch (ReplyException e) {
      throw start.explain(e);
    }
    HistoryNote.addTo(
        json,
        Stream.concat(notes.stream(), HistoryNote.in(json).stream())
            .distinct()
            .sorted(Comparator.comparingLong(HistoryNote::at))
            .toList());
    boolean all = found.stream().filter(FailureEvents::counts).count() < Film.MAX_EVENTS;
    JsonArray failures = new JsonArray();
    MonotonicTimes.of(found, now).forEach(event -> failures.add(MemberJson.encode(event)));
    return new BeforeFilm(failures, all ? BeforeFilm.Extent.ALL : BeforeFilm.Extent.NEWEST, start)
        .addTo(json);
  }
}
