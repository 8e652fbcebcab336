package io.gossip.web;

import io.gossip.bus.internal.AuditEntry;
import io.gossip.bus.internal.Film;
import io.gossip.isolation.Workers;
import io.gossip.monitoring.health.History;
import io.gossip.monitoring.health.history.BeforeFilm;
import io.gossip.monitoring.health.history.HistoryNote;
import io.gossip.web.api.FilmRoute;
import io.gossip.web.auth.ActionGuard;
import io.gossip.web.auth.AuditTrail;
import io.gossip.web.http.CoalescedResponses;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;

/** The history of a period in sentences, with or without the actions from the audit log. */
final class HistoryRoutes {
  private final FilmRoute films;
  private final AuditTrail trail;
  private final CoalescedResponses shared = new CoalescedResponses();

  HistoryRoutes(FilmRoute films, AuditTrail trail) {
    this.films = films;
    this.trail = trail;
  }

  void mount(Router router, String api, ActionGuard guard) {
    router.get(api + "/history").handler(rc -> shared.answer(rc, () -> history(rc, List.of())));
    guard
        .guardRecord(router.get(api + "/history/audited"))
        .handler(
            rc -> shared.answer(rc, () -> actions(rc).compose(actions -> history(rc, actions))));
  }

  private Future<List<AuditEntry>> actions(RoutingContext rc) {
    return trail
        .told(rc)
        .map(list -> list.getJsonArray("entries").stream().map(AuditEntry::of).toList());
  }

  private Future<JsonObject> history(RoutingContext rc, List<AuditEntry> actions) {
    return films
        .period(rc)
        .compose(
            film ->
                Workers.COMPUTE.run(
                    rc.vertx(),
                    () ->
                        History.of(
                                Film.ofJson(film),
                                BeforeFilm.in(film),
                                HistoryNote.in(film),
                                actions)
                            .toJson()));
  }
}
