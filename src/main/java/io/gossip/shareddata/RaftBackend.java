package io.gossip.shareddata;

import io.gossip.node.runtime.SharedDataAdmin;
import io.gossip.shareddata.nodes.InnerPeer;
import io.gossip.shareddata.replicated.RaftAgreement;
import io.gossip.shareddata.replicated.RaftHost;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.Lock;
import java.util.OptionalLong;

/** Data that the nodes replicate with Raft. */
record RaftBackend(RaftAgreement agreement, RaftHost host) implements Backend {
  @Override
  public String name() {
    return "raft";
  }

  @Override
  public SharedDataAdmin admin(InnerPeer peer) {
    return new RaftAdmin(peer, host, agreement);
  }

  @Override
  public Future<Lock> lockWithin(String name, long timeoutMillis) {
    return agreement.lockWithin(name, timeoutMillis);
  }

  @Override
  public Future<OptionalLong> origin() {
    return agreement.groupOrigin().map(OptionalLong::of);
  }

  @Override
  public Future<Boolean> ready() {
    return agreement.ready();
  }

  /**
   * The first members of the rollout that enables shared data cannot meet {@code expectNodes}, and
   * would stall it by waiting for a group. After a rollback they know a group, but its quorum needs
   * the members that the rollout has not reached.
   */
  @Override
  public boolean awaitsData() {
    return host.expectsData() && !host.ready() && !host.votersLackOption();
  }

  @Override
  public Future<Void> decommission() {
    return agreement.decommission();
  }

  @Override
  public long handoverMillis(long allowedMillis) {
    return allowedMillis;
  }

  @Override
  public Future<Void> leave(long handoverMillis) {
    return agreement.leave(handoverMillis);
  }

  @Override
  public void addStatus(JsonObject status, String filter) {
    RaftStatus.addTo(status, host, filter);
  }
}
