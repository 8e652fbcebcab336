package io.gossip.node;

import io.gossip.bus.ConditionJson;
import io.gossip.bus.internal.Monitoring;
import io.gossip.bus.internal.Shortages;
import io.gossip.keyed.Scheduler;
import io.gossip.member.Bytes;
import io.gossip.peer.Peer;
import io.gossip.peer.ViewAgreement;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;

/** The part of {@code gossip.stats} that health reads, for a peer without sockets. */
public final class SimulatedStats {
  private final LongSupplier clock;
  private final PresentMembers present = new PresentMembers();
  private final QuorumReports reports;
  private final ProblemReports problems;

  /** The writer sets a state key, or deletes it if the value is empty. */
  public SimulatedStats(
      Monitoring monitoring, LongSupplier clock, BiFunction<String, Bytes, Future<?>> writer) {
    this.clock = clock;
    this.reports = new QuorumReports(clock, present, event -> {});
    this.problems =
        new ProblemReports(monitoring, present, value -> writer.apply(ProblemReports.KEY, value));
  }

  /** They must receive all of the peer's events. */
  public List<NodeListener> listeners() {
    return List.of(present, reports, problems);
  }

  /** Starts the periodic check of this member's problems. */
  public void start(Scheduler scheduler) {
    scheduler.after(
        ProblemReports.CHECK_MILLIS,
        () -> {
          problems.check(clock.getAsLong());
          start(scheduler);
        });
  }

  /** The member to which {@code gossip recover} is forwarded. */
  public Optional<String> recoveryTarget() {
    return reports.recoveryTarget();
  }

  public JsonObject of(Peer peer) {
    ViewAgreement agreement = peer.agreement(clock.getAsLong());
    JsonObject stats =
        new JsonObject()
            .put("notReady", peer.notReady())
            .put("unseen", new JsonArray(peer.unseen()))
            .put("counters", new JsonObject())
            .put("gauges", new JsonObject())
            .put("histograms", new JsonObject())
            .put(
                "agreement",
                new JsonObject()
                    .put("agreed", agreement.agreed())
                    .put("differing", new JsonArray(agreement.differing()))
                    .put("why", agreement.why()));
    return problems.addTo(
        reports.addTo(
            ConditionJson.addProblems(stats, peer.currentProblems(clock.getAsLong())),
            Shortages.NONE));
  }
}
