package io.gossip.web.api;

import io.gossip.bus.HistoryNote;
import io.gossip.bus.MemberJson;
import io.gossip.health.Finding;
import io.gossip.health.Health;
import io.gossip.health.Observation;
import io.gossip.isolation.Workers;
import io.gossip.member.Condition;
import io.gossip.member.Member;
import io.gossip.member.PeerProblems;
import io.gossip.member.Problem;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Collects the input of {@link Health#of} for every route that reports health. */
public final class HealthMonitor {
  private final Vertx vertx;
  private final PeerRequests peer;
  private final PeerWatch watch;
  private final RecentNotes notes;
  private final Supplier<List<Problem>> server;

  public HealthMonitor(
      Vertx vertx,
      PeerRequests peer,
      PeerWatch watch,
      RecentNotes notes,
      Supplier<List<Problem>> server) {
    this.server = server;
    this.vertx = vertx;
    this.peer = peer;
    this.watch = watch;
    this.notes = notes;
  }

  /** The current problems of the HTTP server. */
  List<Finding> serverFindings() {
    return server.get().stream().map(Finding::of).toList();
  }

  /** All members as of the last event, including those that have left. */
  public Collection<Member> members() {
    return watch.members();
  }

  /** Fails if the peer does not respond. */
  public Future<Health> current() {
    return peer.stats().compose(this::current);
  }

  /** Evaluates health with statistics that the caller has just read. */
  public Future<Health> current(JsonObject stats) {
    Future<JsonObject> drift = peer.drift().otherwise(new JsonObject());
    long seq = stats.getJsonObject("gauges", new JsonObject()).getLong("seq", -1L);
    // The full list can hold a day of departed members. It is read only if an event is on its way.
    Future<List<Member>> members =
        watch.notLeft(seq).map(Future::succeededFuture).orElseGet(this::listed);
    return members.compose(list -> drift.compose(differing -> evaluate(list, stats, differing)));
  }

  private Future<List<Member>> listed() {
    return peer.list()
        .compose(
            list ->
                Workers.HEALTH.run(vertx, () -> MemberJson.decode(list.getJsonArray("members"))));
  }

  private Future<Health> evaluate(List<Member> members, JsonObject stats, JsonObject drift) {
    List<Finding> own = new ArrayList<>(serverFindings());
    if (!watch.nameLost().isEmpty()) {
      own.add(
          Finding.of(
              PeerProblems.of(Condition.CONFLICT, watch.nameLost())
                  .withAdvice("Restart this peer under a name that no other member has.")));
    }
    List<HistoryNote> latest = notes.latest();
    Set<String> refusing = watch.refusing();
    long changedAt = watch.changedAt();
    return Workers.HEALTH.run(
        vertx,
        () ->
            Health.of(
                new Observation(
                    System.currentTimeMillis(),
                    members,
                    stats,
                    drift,
                    latest,
                    refusing,
                    changedAt,
                    own)));
  }
}
