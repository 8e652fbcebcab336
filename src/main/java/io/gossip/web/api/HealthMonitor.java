package io.gossip.web.api;

import io.gossip.bus.internal.MemberJson;
import io.gossip.bus.internal.PeerStatus;
import io.gossip.isolation.Workers;
import io.gossip.member.Member;
import io.gossip.member.internal.Condition;
import io.gossip.member.internal.PeerProblems;
import io.gossip.member.internal.Problem;
import io.gossip.monitoring.health.Finding;
import io.gossip.monitoring.health.Health;
import io.gossip.monitoring.health.Observation;
import io.gossip.monitoring.health.history.HistoryNote;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Collects the input of {@link Health#of} for every route that reports health. */
public final class HealthMonitor {
  /**
   * What health depends on, apart from the time. An input that bypasses this record would not start
   * an evaluation. The peer's status stands for the members and the drift.
   */
  record Inputs(
      PeerStatus peer,
      List<HistoryNote> notes,
      Set<String> refusing,
      long changedAt,
      List<Finding> serverFindings) {
    private Observation observe(List<Member> members, JsonObject drift) {
      long now = System.currentTimeMillis();
      return new Observation(
          now, members, peer.stats(), drift, notes, refusing, changedAt, serverFindings);
    }
  }

  private final Vertx vertx;
  private final PeerRequests peer;
  private final PeerWatch watch;
  private final RecentNotes notes;
  private final Supplier<List<Problem>> server;
  private final UnaryOperator<Health> completeCommands;

  public HealthMonitor(
      Vertx vertx,
      PeerRequests peer,
      PeerWatch watch,
      RecentNotes notes,
      Supplier<List<Problem>> server,
      UnaryOperator<Health> completeCommands) {
    this.completeCommands = completeCommands;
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
    return evaluate(inputs(PeerStatus.of(stats)));
  }

  /** Adds this server's part to the peer's. */
  Inputs inputs(PeerStatus status) {
    List<Finding> own = new ArrayList<>(serverFindings());
    if (!watch.nameLost().isEmpty()) {
      own.add(
          Finding.of(
              PeerProblems.of(Condition.CONFLICT, watch.nameLost())
                  .withAdvice("Restart this peer under a name that no other member has.")));
    }
    return new Inputs(status, notes.latest(), watch.refusing(), watch.changedAt(), own);
  }

  Future<Health> evaluate(Inputs inputs) {
    Future<JsonObject> drift = peer.drift().otherwise(new JsonObject());
    // The full list can hold a day of departed members. It is read only if an event is on its way.
    Future<List<Member>> members =
        watch.notLeft(inputs.peer.seq()).map(Future::succeededFuture).orElseGet(this::listed);
    return members
        .compose(
            list ->
                drift.compose(
                    differing ->
                        Workers.HEALTH.run(
                            vertx, () -> Health.of(inputs.observe(list, differing)))))
        .map(completeCommands);
  }

  private Future<List<Member>> listed() {
    return peer.list()
        .compose(
            list ->
                Workers.HEALTH.run(vertx, () -> MemberJson.decode(list.getJsonArray("members"))));
  }
}
