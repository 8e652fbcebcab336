package io.gossip.shareddata.replicated;

import io.gossip.bus.FailureCode;
import io.gossip.bus.QuorumLoss;
import io.gossip.bus.Recovery;
import io.gossip.bus.SharedDataConflict;
import io.gossip.bus.StateJson;
import io.gossip.bus.internal.RecoverRequest;
import io.gossip.bus.internal.SharedDataEvent;
import io.gossip.member.internal.Newest;
import io.gossip.monitoring.PublishedReport;
import io.gossip.shareddata.raft.Consensus;
import io.gossip.shareddata.raft.model.DataConflict;
import io.gossip.shareddata.raft.model.Group;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes this node's quorum losses, data conflicts, discards and recoveries to all members, and
 * executes recovery requests. Used on the peer's event loop only.
 */
final class QuorumReporter {
  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");
  private static final long CHECK_MILLIS = 500;
  private static final long RECOVERY_MILLIS = 15_000;
  private static final long FIGURES_MILLIS = 10_000;
  private static final int LISTED_DISCARDS = 8;

  private final RaftPeer peer;
  private final RaftHost host;
  private final PublishedReport lossReport;
  private final PublishedReport conflictReport;
  private final Map<String, JsonObject> discards = Newest.added(LISTED_DISCARDS);

  private @Nullable Recovery latest;

  /** The ID that the running recovery request names; empty if there is none. */
  private String keeping = "";

  QuorumReporter(RaftPeer peer, RaftHost host) {
    this.peer = peer;
    this.host = host;
    lossReport = peer.report(QuorumLoss.KEY, 0);
    conflictReport = peer.report(SharedDataConflict.KEY, FIGURES_MILLIS);
  }

  /** The timer ends with the peer. */
  void start() {
    peer.onRecoverRequest(this::recover);
    peer.every(CHECK_MILLIS, CHECK_MILLIS, this::check);
  }

  private void check() {
    Consensus consensus = peer.member() ? host.inUse() : null;
    QuorumLoss loss = consensus == null ? null : host.check().loss(consensus.status());
    lossReport.observe(loss == null ? null : loss.toJson(), List.of(), host.now());
    DataConflict found = consensus == null ? null : consensus.status().conflict();
    if (found == null) {
      conflictReport.observe(null, List.of(), host.now());
    } else {
      SharedDataConflict conflict = RaftStats.conflict(found, host);
      conflictReport.observe(conflict.toJson(), outline(conflict), host.now());
    }
  }

  /** Leaves out the sizes and write times, which change with every write. */
  private static List<?> outline(SharedDataConflict conflict) {
    return conflict.data().stream()
        .map(data -> List.of(data.id(), data.nodes(), data.serving(), data.size() < 0))
        .toList();
  }

  void discarded(String id, String message) {
    discards.putIfAbsent(
        id, new SharedDataEvent(SharedDataEvent.DISCARDED, id, host.time(), message).toJson());
    JsonArray latestDiscards = new JsonArray(List.copyOf(discards.values()));
    write(SharedDataEvent.DISCARDS_KEY, new JsonObject().put("discards", latestDiscards))
        .onFailure(cause -> LOG.warn("{}. Cannot publish this: {}", message, cause.getMessage()));
  }

  /** Only the nodes that create the group report it: others may learn of it much later. */
  void recovered(Group next) {
    Recovery recovery = describe(next);
    if (next.founder().equals(host.self()) || next.first().contains(host.self())) {
      publish(recovery);
    }
  }

  private void publish(Recovery recovery) {
    write(Recovery.KEY, recovery.toJson())
        .onFailure(cause -> LOG.warn("Cannot publish the recovery: {}", cause.getMessage()));
  }

  private Future<Recovery> recover(RecoverRequest request) {
    Consensus consensus = host.inUse();
    if (consensus == null) {
      return Future.failedFuture(Recovery.notNeeded());
    }
    String keep = request.keep().orElse(null);
    Recovery earlier = latest;
    keeping = request.keep().orElse("");
    return Future.fromCompletionStage(consensus.recover(keep, RECOVERY_MILLIS))
        .map(group -> keep == null ? describe(group) : kept(keep, group, earlier))
        .recover(cause -> Future.failedFuture(withCode(cause)))
        .andThen(result -> keeping = "");
  }

  /** Reports the choice once: as the recovery that it caused, or else on its own. */
  private Recovery kept(String keep, Group group, @Nullable Recovery earlier) {
    long at = host.time();
    String id =
        latest == null || latest.equals(earlier) ? host.self() + "/keep/" + at : latest.id();
    Recovery recovery = new Recovery(id, at, host.member(group.first().get(0)), keep);
    publish(recovery);
    return recovery;
  }

  private Recovery describe(Group group) {
    String id = group.founder() + "/" + group.succession();
    if (latest == null || !latest.id().equals(id)) {
      latest = new Recovery(id, host.time(), host.member(group.first().get(0)), keeping);
    }
    return latest;
  }

  private static Throwable withCode(Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException
            ? Objects.requireNonNullElse(failure.getCause(), failure)
            : failure;
    String message = Objects.requireNonNullElse(cause.getMessage(), cause.toString());
    if (cause instanceof TimeoutException) {
      return FailureCode.NO_ANSWER.failure(message);
    }
    if (cause instanceof IllegalArgumentException) {
      return FailureCode.BAD_REQUEST.failure(message);
    }
    return cause instanceof IllegalStateException ? FailureCode.CONFLICT.failure(message) : cause;
  }

  private Future<?> write(String key, JsonObject value) {
    return peer.set(key, StateJson.bytes(value));
  }
}
