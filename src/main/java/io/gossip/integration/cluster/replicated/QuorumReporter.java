package io.gossip.integration.cluster.replicated;

import io.gossip.bus.FailureCode;
import io.gossip.bus.QuorumLoss;
import io.gossip.bus.Recovery;
import io.gossip.bus.StateJson;
import io.gossip.integration.cluster.eventbus.InnerPeer;
import io.gossip.integration.cluster.raft.Consensus;
import io.gossip.integration.cluster.raft.model.Group;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes this node's quorum losses and recoveries to all members, and executes recovery
 * requests. Used on the peer's event loop only.
 */
final class QuorumReporter {
  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");
  private static final long CHECK_MILLIS = 500;
  private static final long RECOVERY_MILLIS = 15_000;

  private final InnerPeer peer;
  private final RaftHost host;
  private @Nullable QuorumLoss published;
  private @Nullable Recovery latest;
  private boolean lostAtLastCheck;

  QuorumReporter(InnerPeer peer, RaftHost host) {
    this.peer = peer;
    this.host = host;
  }

  /** The timer ends with the peer's Vert.x instance. */
  void start() {
    peer.recoveryHandler(this::recover);
    peer.vertx().setPeriodic(CHECK_MILLIS, timer -> check());
  }

  private void check() {
    Consensus consensus = host.inUse();
    QuorumLoss current = consensus == null || !peer.member() ? null : Voting.loss(consensus, host);
    // The list of voters lags behind membership, so a single observation is not reported.
    QuorumLoss loss = lostAtLastCheck ? current : null;
    lostAtLastCheck = current != null;
    if (!Objects.equals(loss, published)) {
      Future<?> written =
          loss == null
              ? peer.node().state().delete(QuorumLoss.KEY)
              : write(QuorumLoss.KEY, loss.toJson());
      written
          .onSuccess(done -> published = loss)
          .onFailure(
              cause -> LOG.debug("Cannot publish the quorum status: {}", cause.getMessage()));
    }
  }

  /** Only the nodes that create the group report it: others may learn of it much later. */
  void recovered(Group next) {
    Recovery recovery = describe(next);
    if (next.founder().equals(host.self()) || next.first().contains(host.self())) {
      write(Recovery.KEY, recovery.toJson())
          .onFailure(cause -> LOG.warn("Cannot publish the recovery: {}", cause.getMessage()));
    }
  }

  private Future<Recovery> recover() {
    Consensus consensus = host.inUse();
    if (consensus == null) {
      return Future.failedFuture(Recovery.notNeeded());
    }
    return Future.fromCompletionStage(consensus.recover(RECOVERY_MILLIS))
        .map(this::describe)
        .recover(cause -> Future.failedFuture(withCode(cause)));
  }

  private Recovery describe(Group group) {
    String id = group.founder() + "/" + group.succession();
    if (latest == null || !latest.id().equals(id)) {
      latest = new Recovery(id, host.time(), host.member(group.first().get(0)));
    }
    return latest;
  }

  private static Throwable withCode(Throwable cause) {
    String message = Objects.requireNonNullElse(cause.getMessage(), cause.toString());
    if (cause instanceof TimeoutException) {
      return FailureCode.NO_ANSWER.failure(message);
    }
    return cause instanceof IllegalStateException ? FailureCode.CONFLICT.failure(message) : cause;
  }

  private Future<?> write(String key, JsonObject value) {
    return peer.node().state().setAll(Map.of(key, StateJson.bytes(value)));
  }
}
