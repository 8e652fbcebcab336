package io.gossip.shareddata;

import io.gossip.bus.FailureCode;
import io.gossip.bus.internal.SnapshotRequest;
import io.gossip.node.runtime.SharedDataAdmin;
import io.gossip.shareddata.nodes.InnerPeer;
import io.gossip.shareddata.raft.Consensus;
import io.gossip.shareddata.raft.data.Backup;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.replicated.RaftAgreement;
import io.gossip.shareddata.replicated.RaftHost;
import io.gossip.shareddata.replicated.SnapshotTransfers;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/** Executes operators' requests on this node's Raft replica. */
final class RaftAdmin implements SharedDataAdmin {
  private static final long BARRIER_MILLIS = 10_000;
  private static final String CANNOT_SAVE = "Cannot save a snapshot: ";
  private static final String USE_LOCAL =
      ". To save this node's own copy, which may lack the latest writes, add --local (in a request, \"local\": true)";

  private final InnerPeer peer;
  private final RaftHost host;
  private final RaftAgreement agreement;
  private final SnapshotTransfers transfers;

  RaftAdmin(InnerPeer peer, RaftHost host, RaftAgreement agreement) {
    this.peer = peer;
    this.host = host;
    this.agreement = agreement;
    this.transfers = new SnapshotTransfers(peer.vertx(), SnapshotTransfers.IDLE_MILLIS);
  }

  @Override
  public Future<JsonObject> snapshot(SnapshotRequest request) {
    return peer.call(() -> transfers.serve(request, () -> backup(request.local())));
  }

  private Future<Backup> backup(boolean local) {
    Consensus consensus = host.inUse();
    GroupView view = consensus == null ? null : consensus.status().group();
    if (consensus == null || view == null) {
      String cause =
          Objects.requireNonNullElse(
              host.obstacle(), "no map, lock or counter has been used in this cluster");
      return Future.failedFuture(FailureCode.CONFLICT.failure(CANNOT_SAVE + cause));
    }
    return Future.fromCompletionStage(
            local ? consensus.localBackup() : consensus.backup(BARRIER_MILLIS))
        .recover(cause -> Future.failedFuture(notSaved(cause, view)));
  }

  private Throwable notSaved(Throwable cause, GroupView view) {
    if (cause instanceof TimeoutException) {
      return FailureCode.NO_ANSWER.failure(CANNOT_SAVE + cause.getMessage() + USE_LOCAL);
    }
    String voters =
        view.voterNodes().stream().map(host::member).sorted().collect(Collectors.joining(", "));
    return FailureCode.CONFLICT.failure(
        CANNOT_SAVE + cause.getMessage() + ". Send the request to a voter: " + voters);
  }

  @Override
  public Future<Void> decommission() {
    return agreement.decommission().recover(cause -> Future.failedFuture(withCode(cause)));
  }

  @Override
  public Future<Void> decommission(String name) {
    return agreement.decommission(name).recover(cause -> Future.failedFuture(withCode(cause)));
  }

  private static Throwable withCode(Throwable failure) {
    if (failure instanceof IllegalArgumentException) {
      return FailureCode.BAD_REQUEST.failure(String.valueOf(failure.getMessage()));
    }
    if (failure instanceof TimeoutException) {
      return FailureCode.NO_ANSWER.failure(String.valueOf(failure.getMessage()));
    }
    return failure instanceof IllegalStateException
        ? FailureCode.CONFLICT.failure(String.valueOf(failure.getMessage()))
        : failure;
  }
}
