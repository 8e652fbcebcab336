package io.gossip.shareddata.raft;

import io.gossip.bus.QuorumLoss;
import io.gossip.bus.SampleMembers;
import io.gossip.bus.internal.DataReport;
import io.gossip.bus.internal.VertxNode;
import io.gossip.member.Member;
import io.gossip.member.MemberState;
import io.gossip.monitoring.health.Health;
import io.gossip.monitoring.health.Observation;
import io.gossip.services.calls.CallKind;
import io.gossip.services.calls.CallRecorder;
import io.gossip.shareddata.calls.DataCalls;
import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Outcome;
import io.gossip.shareddata.replicated.DiskSpace;
import io.gossip.shareddata.replicated.SharedDataCheck;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Runs the real checks and health rules on {@link SimulatedNodes}. Reports reach the other members
 * at once. Absent nodes count as having left, so every finding comes from the shared data.
 */
final class SimulatedHealth {
  private static final long CHECK_MILLIS = 500;
  private static final String AGENT = "agent";

  private static final class Reporter {
    final DataCalls calls = new DataCalls(new CallRecorder());
    final SharedDataCheck check;
    DiskSpace space;
    DataReport report = DataReport.NONE;
    QuorumLoss loss;

    Reporter(Node node) {
      check =
          new SharedDataCheck(
              node, id -> VertxNode.member(node.run(id)), node.settings.limits().maxDataBytes());
    }
  }

  private final SimulatedNodes network;
  private final Map<Node, Reporter> reporters = new HashMap<>();

  SimulatedHealth(SimulatedNodes network) {
    this.network = network;
    network.after(CHECK_MILLIS, this::check);
  }

  static String name(Node node) {
    return VertxNode.member(node.id);
  }

  private Reporter reporter(Node node) {
    return reporters.computeIfAbsent(node, Reporter::new);
  }

  private void check() {
    for (Node node : network.up()) {
      if (network.now() >= node.pausedUntil) {
        Reporter own = reporter(node);
        own.loss = own.check.loss(node.consensus.status());
        own.report = own.check.next(node.consensus.status(), own.space, own.calls);
      }
    }
    network.after(CHECK_MILLIS, this::check);
  }

  void diskSpace(Node node, long free, long total) {
    reporter(node).space = new DiskSpace(free, total);
  }

  /** Makes a call as the node's application does. */
  CompletableFuture<Outcome> ask(Node node, Operation operation) {
    CallKind kind = operation.kind().reads() ? CallKind.READ : CallKind.WRITE;
    return observe(node, kind, node.consensus.ask(operation, 10_000));
  }

  /** Counts a call that has just been made. */
  <T> CompletableFuture<T> observe(Node node, CallKind kind, CompletableFuture<T> call) {
    long start = node.now();
    var _ =
        call.whenComplete(
            (result, failure) -> reporter(node).calls.ended(kind, start, node.now(), failure));
    return call;
  }

  Health on(Node node) {
    List<String> present = node.nodes();
    return health(name(node), other -> present.contains(other.self()));
  }

  /** The health on a plain agent that reaches all running nodes. */
  Health onAgent() {
    return health(AGENT, node -> true);
  }

  private Health health(String self, Predicate<Node> present) {
    Map<String, DataReport> reports = new TreeMap<>();
    TreeMap<String, QuorumLoss> losses = new TreeMap<>();
    for (Node node : network.up().stream().filter(present).toList()) {
      Reporter other = reporter(node);
      reports.put(name(node), DataReport.ofJson(other.report.toJson()));
      if (other.loss != null) {
        losses.put(name(node), QuorumLoss.ofJson(other.loss.toJson()));
      }
    }
    JsonObject stats = new JsonObject().put("gauges", new JsonObject());
    if (!losses.isEmpty()) {
      losses.getOrDefault(self, losses.firstEntry().getValue()).addTo(stats);
    }
    DataReport.addTo(stats, self, reports);
    List<Member> members =
        List.of(SampleMembers.self(self, 1), SampleMembers.plain("other", MemberState.ALIVE, 1));
    return Health.of(Observation.of(network.now(), members, stats));
  }
}
