package io.gossip.web.api;

import io.gossip.bus.FailureCode;
import io.gossip.bus.Why;
import io.gossip.bus.internal.Film;
import io.gossip.bus.internal.FilmRequest;
import io.gossip.bus.internal.MemberJson;
import io.gossip.isolation.Workers;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.monitoring.health.HealthTimeline;
import io.gossip.monitoring.health.History;
import io.gossip.monitoring.health.history.BeforeFilm;
import io.gossip.monitoring.health.history.HistoryNote;
import io.gossip.monitoring.health.history.HistoryStart;
import io.gossip.web.http.CoalescedResponses;
import io.vertx.core.Future;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code GET film}: a part of the history that can be shown again. */
public final class FilmRoute {
  private final PeerRequests peer;
  private final EventLog log;
  private final RecentNotes notes;
  private final CoalescedResponses shared = new CoalescedResponses();
  private final long since = System.currentTimeMillis();

  public FilmRoute(PeerRequests peer, EventLog log, RecentNotes notes) {
    this.notes = notes;
    this.peer = peer;
    this.log = log;
  }

  public void mount(Router router, String api) {
    router.get(api + "/film").handler(rc -> shared.answer(rc, () -> requested(rc)));
  }

  /** Of what came before this route, or before the first event that is left, nothing is known. */
  private long beginning(List<MemberEvent> heard) {
    return heard.isEmpty() ? since : Math.min(since, heard.get(0).at());
  }

  /** The member after an event; empty if it was forgotten. */
  private static JsonObject after(MemberEvent event) {
    return event.type() == MemberEventType.REAP
        ? new JsonObject()
        : MemberJson.encode(event.member());
  }

  /**
   * The member before the first event that is known of it; empty if it was not there. Who fails or
   * leaves was alive; since when, is not known.
   */
  private static JsonObject before(MemberEvent event) {
    JsonObject member = MemberJson.encode(event.member());
    return switch (event.type()) {
      case JOIN -> new JsonObject();
      case SUSPECT, FAILED, LEAVE -> {
        member.remove("suspicion");
        yield member.put("state", MemberState.ALIVE.text()).put("since", 0L);
      }
      case ALIVE, UPDATE, REAP -> member;
    };
  }

  /** The span of time that a request names. */
  public static FilmRequest span(RoutingContext rc) {
    JsonObject body = new JsonObject();
    for (String field : List.of("from", "until")) {
      String value = rc.request().getParam(field);
      if (value != null && !value.matches("\\d{1,18}")) {
        throw FailureCode.BAD_REQUEST.failure(
            field + " must be epoch milliseconds, was \"" + value + "\"");
      }
      if (value != null) {
        body.put(field, Long.valueOf(value));
      }
    }
    return FilmRequest.of(body);
  }

  private Future<JsonObject> requested(RoutingContext rc) {
    String explain = rc.request().getParam("explain", "false");
    if (!explain.matches("true|false")) {
      throw FailureCode.BAD_REQUEST.failure(
          "explain must be true or false, was \"" + explain + "\"");
    }
    return explain.equals("true")
        ? film(rc).compose(json -> Workers.COMPUTE.run(rc.vertx(), () -> explained(json)))
        : film(rc);
  }

  /** Adds what the dashboard needs to replay a recording without a server. */
  private static JsonObject explained(JsonObject json) {
    Film film = Film.ofJson(json);
    List<HistoryNote> notes = HistoryNote.in(json);
    return json.put("health", HealthTimeline.toJson(HealthTimeline.of(film, notes)))
        .put("history", History.of(film, notes, List.of()).toJson());
  }

  /** The recording of the period that a request names. */
  public Future<JsonObject> film(RoutingContext rc) {
    FilmRequest asked = span(rc);
    return peer.film(asked.toJson()).recover(problem -> withoutStore(rc, asked, problem));
  }

  /** The same recording, with what is known about the part of the period before it. */
  public Future<JsonObject> period(RoutingContext rc) {
    FilmRequest asked = span(rc);
    return peer.period(asked.toJson())
        .recover(
            problem ->
                Why.noStore(problem) ? peer.film(asked.toJson()) : Future.failedFuture(problem))
        .recover(problem -> withoutStore(rc, asked, problem).map(film -> withStart(film, asked)));
  }

  /** The recording has everything that the log still holds of the period. */
  private JsonObject withStart(JsonObject film, FilmRequest asked) {
    HistoryStart start = log.start().within(asked.from());
    return new BeforeFilm(new JsonArray(), BeforeFilm.Extent.NONE_MISSING, start).addTo(film);
  }

  /** What this start of the peer has shown since, if nobody remembers more. */
  private Future<JsonObject> withoutStore(RoutingContext rc, FilmRequest asked, Throwable problem) {
    boolean nobody =
        problem instanceof ReplyException failure
            && failure.failureCode() == FailureCode.NOT_STARTED.code();
    return nobody
        ? peer.list().compose(list -> ofLog(rc, asked, list))
        : Future.failedFuture(problem);
  }

  private Future<JsonObject> ofLog(RoutingContext rc, FilmRequest asked, JsonObject list) {
    List<String> events = log.events();
    long seq = log.seq();
    boolean truncated = log.floor() > 0;
    return Workers.COMPUTE
        .run(rc.vertx(), () -> ofLog(asked, list, EventLog.read(events), seq, truncated))
        .map(film -> HistoryNote.addTo(film, notes.between(asked.from(), asked.until())));
  }

  /**
   * The list of the beginning: members without an event since as they are now, others as the last
   * event before says. Of a member whose joining came before the log begins nothing older is known
   * than its first event: until then it is shown as {@link #before} concludes from that.
   */
  private JsonObject ofLog(
      FilmRequest asked, JsonObject list, List<MemberEvent> heard, long seq, boolean truncated) {
    long beginning = beginning(heard);
    if (asked.until() < beginning) {
      throw FailureCode.NOT_FOUND.failure(
          "no history is available for that period: the history begins at "
              + Instant.ofEpochMilli(beginning).truncatedTo(ChronoUnit.SECONDS));
    }
    List<MemberEvent> events =
        heard.stream()
            .filter(event -> event.at() > asked.from() && event.at() <= asked.until())
            .toList();
    Map<String, JsonObject> moved = new LinkedHashMap<>();
    for (MemberEvent event : heard) {
      String name = event.member().name();
      if (event.at() <= asked.from()) {
        moved.put(name, after(event));
      } else {
        moved.putIfAbsent(name, before(event));
      }
    }
    JsonArray still = new JsonArray();
    String self = "";
    for (Object item : list.getJsonArray("members")) {
      JsonObject member = (JsonObject) item;
      if (!moved.containsKey(member.getString("name"))) {
        still.add(member);
      }
      self = member.getBoolean("self", false) ? member.getString("name") : self;
    }
    moved.values().stream().filter(member -> !member.isEmpty()).forEach(still::add);
    long now = System.currentTimeMillis();
    long until = Math.max(asked.from(), Math.min(now, asked.until()));
    long from = events.isEmpty() ? until : Math.max(asked.from(), events.get(0).at() - 1);
    JsonObject start =
        new JsonObject()
            .put("run", list.getString("run"))
            .put("seq", events.isEmpty() ? seq : events.get(0).seq() - 1)
            .put("members", still);
    return Film.toJson(self, from, until, start, events, truncated);
  }
}
