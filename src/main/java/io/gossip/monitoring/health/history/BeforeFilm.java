package io.gossip.monitoring.health.history;

import io.gossip.bus.internal.FailureEvents;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.NullMarked;

/**
 * What is known about the part of a period that its recording does not cover.
 *
 * @param failures the {@link FailureEvents} of that part as JSON, oldest first
 */
@NullMarked
public record BeforeFilm(JsonArray failures, Extent extent, HistoryStart start) {
  /** Which of the kept failures of that part are listed. */
  public enum Extent {
    ALL,
    NEWEST,
    /** The recording has all events that are kept. */
    NONE_MISSING,
    UNKNOWN
  }

  private static final String FIELD = "before";

  /** Takes the request of {@code gossip.film}, and replies with that recording and this record. */
  public static String address(String prefix) {
    return prefix + ".storage.period";
  }

  /** For a recording that comes without its store. */
  public static BeforeFilm unknown() {
    return new BeforeFilm(new JsonArray(), Extent.UNKNOWN, HistoryStart.COMPLETE);
  }

  public JsonObject addTo(JsonObject film) {
    return film.put(
        FIELD, JsonObject.of("failures", failures, "extent", extent.name(), "start", start.at()));
  }

  public static BeforeFilm in(JsonObject film) {
    JsonObject json = film.getJsonObject(FIELD);
    return json == null
        ? unknown()
        : new BeforeFilm(
            json.getJsonArray("failures"),
            Extent.valueOf(json.getString("extent")),
            new HistoryStart(json.getLong("start")));
  }
}
