package io.gossip.integration.cluster;

import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.shareddata.ClusteredSharedCounterTest;
import org.junit.Rule;

/** Vert.x' own tests. */
public class GossipClusteredSharedCounterTest extends ClusteredSharedCounterTest {
  @Rule public final Slice slice = Slice.unlessFull("testCompareAndSet", "testGetAndIncrement");

  private final Managers managers = new Managers();

  @Override
  protected ClusterManager getClusterManager() {
    return managers.next();
  }
}
