package io.gossip.integration.cluster;

import io.gossip.Slow;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.eventbus.NodeInfoTest;
import org.junit.experimental.categories.Category;

/** Vert.x' own test of what nodes tell each other of themselves. */
@Category(Slow.class)
public class GossipNodeInfoTest extends NodeInfoTest {
  private final Managers managers = new Managers();

  @Override
  protected ClusterManager getClusterManager() {
    return managers.next();
  }
}
