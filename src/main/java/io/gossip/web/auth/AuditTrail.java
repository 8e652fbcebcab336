package io.gossip.web.auth;

import io.gossip.bus.FailureCode;
import io.gossip.bus.Recovery;
import io.gossip.bus.internal.AuditEntry;
import io.gossip.bus.internal.FilmRequest;
import io.gossip.web.api.FilmRoute;
import io.gossip.web.api.PeerRequests;
import io.gossip.web.api.PeerRoutes;
import io.gossip.web.metrics.ActionCounts;
import io.vertx.core.Future;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * Passes the entries of {@link Audit} to the log, a counter and the store, and serves {@code GET
 * audit}. Without a store, that route returns the latest entries. Confined to one event loop.
 */
public final class AuditTrail implements Consumer<AuditEntry> {
  private static final int KEPT = 200;

  private final PeerRequests peer;
  private final Consumer<String> log;
  private final ActionCounts counts;
  private final Deque<AuditEntry> last = new ArrayDeque<>();

  public AuditTrail(PeerRequests peer, ActionCounts counts, Consumer<String> log) {
    this.counts = counts;
    this.peer = peer;
    this.log = log;
  }

  @Override
  public void accept(AuditEntry entry) {
    log.accept(Audit.line(entry));
    counts.add(entry);
    last.addLast(entry);
    if (last.size() > KEPT) {
      last.removeFirst();
    }
    peer.keep(entry); // If this fails, the entry is still in the log.
  }

  public void mount(Router router, String api, ActionGuard guard) {
    guard
        .guardRecord(router.get(api + "/audit"))
        .handler(
            rc -> PeerRoutes.answer(rc, AuditedCommands.run(rc, (asked, body) -> told(asked))));
    router
        .get(api + "/recoveries")
        .handler(
            rc ->
                PeerRoutes.answer(
                    rc,
                    Future.succeededFuture(rc).compose(this::told).map(AuditTrail::recoveries)));
  }

  /** These entries name no user, so every reader may see them. */
  private static JsonObject recoveries(JsonObject all) {
    JsonArray entries = new JsonArray();
    for (Object entry : all.getJsonArray("entries")) {
      if (AuditEntry.of(entry).action().equals(Recovery.ACTION)) {
        entries.add(entry);
      }
    }
    return new JsonObject().put("entries", entries);
  }

  public Future<JsonObject> told(RoutingContext rc) {
    FilmRequest span = FilmRoute.span(rc);
    return peer.audit(span)
        .recover(
            problem ->
                problem instanceof ReplyException failure
                        && failure.failureCode() == FailureCode.NOT_STARTED.code()
                    ? Future.succeededFuture(ofLast(span))
                    : Future.failedFuture(problem));
  }

  private JsonObject ofLast(FilmRequest span) {
    JsonArray entries = new JsonArray();
    last.stream()
        .filter(entry -> entry.at() > span.from() && entry.at() <= span.until())
        .forEach(entry -> entries.add(entry.toJson()));
    return new JsonObject().put("entries", entries);
  }
}
