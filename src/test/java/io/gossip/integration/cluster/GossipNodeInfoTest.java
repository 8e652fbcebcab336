package io.gossip.integration.cluster;

import io.gossip.Slow;
import io.vertx.core.Vertx;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.eventbus.NodeInfoTest;
import java.util.List;
import org.junit.experimental.categories.Category;

/** Vert.x's own test of the node info that nodes exchange. */
@Category(Slow.class)
public class GossipNodeInfoTest extends NodeInfoTest {
  private final Managers managers = new Managers();

  @Override
  protected ClusterManager getClusterManager() {
    return managers.next();
  }

  @Override
  protected void close(List<Vertx> nodes) throws Exception {
    super.close(ClosingNodes.ignoreFailedWrites(nodes));
  }
}
