package io.gossip.shareddata;

import io.gossip.shareddata.calls.BackendFault;
import io.gossip.shareddata.calls.BackendHost;
import io.gossip.shareddata.calls.DataCalls;
import io.gossip.shareddata.nodes.ClusterNodes;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.spi.cluster.ClusteredNode;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.RegistrationInfo;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The node as an agreement sees it. It also lists the nodes without an event bus, or an agreement
 * would release their locks.
 */
final class AgreementNode implements ClusteredNode, BackendHost {
  private final String id;
  private final ClusterNodes nodes;
  private final DataCalls calls;
  private final @Nullable ClusteredNode manager;
  private volatile Future<Void> started = Future.succeededFuture();
  private volatile String notReady = "";

  /**
   * Creates the node for one agreement.
   *
   * @param manager {@code null} if this node has no clustered event bus
   */
  AgreementNode(String id, ClusterNodes nodes, DataCalls calls, @Nullable ClusteredNode manager) {
    this.id = id;
    this.nodes = nodes;
    this.calls = calls;
    this.manager = manager;
  }

  Future<Void> started() {
    return started;
  }

  String notReady() {
    return notReady;
  }

  @Override
  public void notReady(String reason) {
    notReady = reason;
  }

  @Override
  public void startAfter(Future<Void> check) {
    started = check;
  }

  @Override
  public void report(Optional<BackendFault> fault) {
    calls.backendFault(fault);
  }

  @Override
  public String getNodeId() {
    return id;
  }

  @Override
  public List<String> getNodes() {
    return nodes.ids();
  }

  @Override
  public @Nullable NodeInfo getNodeInfo() {
    return manager == null ? null : manager.getNodeInfo();
  }

  @Override
  public void getNodeInfo(String node, Completable<NodeInfo> done) {
    if (manager == null) {
      done.fail("Cannot get the node info of " + node + ": this member has no clustered event bus");
    } else {
      manager.getNodeInfo(node, done);
    }
  }

  @Override
  public void getRegistrations(String address, Completable<List<RegistrationInfo>> done) {
    if (manager == null) {
      done.succeed(List.of());
    } else {
      manager.getRegistrations(address, done);
    }
  }
}
