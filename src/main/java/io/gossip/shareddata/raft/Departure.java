package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.model.Later.then;

import io.gossip.shareddata.raft.engine.Replica;
import io.gossip.shareddata.raft.leader.LeaderTasks;
import io.gossip.shareddata.raft.leader.NodeTracker;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.LogCategory;
import io.gossip.shareddata.raft.store.Persistence;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes a node out of the group: temporarily if it is durable and closes, else permanently. */
record Departure(
    Host host,
    LocalReplica local,
    ConsensusStatus status,
    NodeTracker nodeTracker,
    LeaderTasks leaderTasks,
    Persistence persistence,
    Supplier<Handover> handovers) {
  private static final Logger LOG = LoggerFactory.getLogger(LogCategory.RAFT);
  private static final long STEP_DOWN_MILLIS = 2_000;

  /** Completes when the node may close. */
  CompletableFuture<Void> leave(long timeoutMillis) {
    Replica replica = local.replica();
    if (!persistence.durable()) {
      return handovers.get().start(timeoutMillis).thenAccept(cause -> cause.ifPresent(this::warn));
    }
    if (replica == null || !replica.leads()) {
      return CompletableFuture.completedFuture(null);
    }
    CompletableFuture<Void> done = new CompletableFuture<>();
    host.after(Math.min(timeoutMillis, STEP_DOWN_MILLIS), () -> done.complete(null));
    // The successor may need this node's vote, which is sent after the flush.
    then(
        leaderTasks.stepDown(replica),
        (result, problem) ->
            host.after(1, () -> persistence.whenFlushed().execute(() -> done.complete(null))));
    return done;
  }

  private void warn(String cause) {
    LOG.error(
        "Leaving without a handover of maps, locks and counters: {}. The remaining nodes may lose the quorum or the data",
        cause);
  }

  /** See {@code Consensus.decommission}. */
  CompletableFuture<Void> decommission(long timeoutMillis) {
    String refusal = persistence.stalled() ? status.storageProblem() : status.problem();
    if (refusal == null
        && local.replica() != null
        && List.of(host.self()).containsAll(nodeTracker.staying())) {
      refusal = "no other node can take over the data";
    }
    return refusal == null
        ? handovers.get().start(timeoutMillis).thenCompose(this::finish)
        : refuse(refusal);
  }

  private CompletableFuture<Void> finish(Optional<String> failure) {
    if (failure.isPresent() || local.replica() != null) {
      return refuse(failure.orElse("no other node has taken over the data"));
    }
    persistence.decommission();
    GroupView view = local.group();
    if (view != null && status.problem() == null) {
      local.keep(null);
      if (!view.memberNodes().contains(host.self()) && local.erasable(view)) {
        local.erase(view.group());
      }
    }
    return CompletableFuture.runAsync(() -> {}, persistence.whenFlushed());
  }

  private static CompletableFuture<Void> refuse(String cause) {
    return CompletableFuture.failedFuture(
        new IllegalStateException("Cannot decommission this node: " + cause));
  }
}
