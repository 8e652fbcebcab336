package io.gossip.shareddata;

import io.gossip.shareddata.nodes.ClusterNodes;
import io.vertx.core.Completable;
import io.vertx.core.spi.cluster.ClusteredNode;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.RegistrationInfo;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The node as an agreement sees it. It also lists the nodes without an event bus, or an agreement
 * would release their locks.
 *
 * @param manager {@code null} if this node has no clustered event bus
 */
record AgreementNode(String id, ClusterNodes nodes, @Nullable ClusteredNode manager)
    implements ClusteredNode {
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
