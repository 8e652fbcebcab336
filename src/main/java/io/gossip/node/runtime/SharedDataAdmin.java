package io.gossip.node.runtime;

import io.gossip.bus.FailureCode;
import io.gossip.bus.internal.SnapshotRequest;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/**
 * Executes operators' requests on a node's copy of the cluster-wide maps, locks and counters. The
 * cluster manager implements it. Methods may be called from any thread.
 */
public interface SharedDataAdmin {
  /** Serves {@code gossip.snapshot}. */
  Future<JsonObject> snapshot(SnapshotRequest request);

  /** Serves {@code gossip.decommission}. */
  Future<Void> decommission();

  /** Serves {@code gossip.decommission} with the name of a stopped voter. */
  default Future<Void> decommission(String name) {
    return Future.failedFuture(
        FailureCode.CONFLICT.failure(
            "Cannot decommission " + name + ": this node does not use Raft"));
  }

  /** Fails every request with CONFLICT and the given cause. */
  static SharedDataAdmin refusing(String cause) {
    return new SharedDataAdmin() {
      @Override
      public Future<JsonObject> snapshot(SnapshotRequest request) {
        return refuse("Cannot save a snapshot: ");
      }

      @Override
      public Future<Void> decommission() {
        return refuse("Cannot decommission this node: ");
      }

      private <T> Future<T> refuse(String operation) {
        return Future.failedFuture(FailureCode.CONFLICT.failure(operation + cause));
      }
    };
  }
}
