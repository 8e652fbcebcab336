package io.gossip.integration.cluster;

import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.shareddata.ClusteredAsyncMapTest;
import org.junit.Rule;

/** Vert.x' own tests. */
public class GossipClusteredAsyncMapTest extends ClusteredAsyncMapTest {
  @Rule
  public final Slice slice =
      Slice.unlessFull(
          "testMapPutTtlThenPut",
          "testMapReplaceIfPresentTtl",
          "testMapPutGetBuffer",
          "testMapRemoveIfPresentClusterSerializableObject",
          "testMapPutGetSerializableObject",
          "testEntries");

  private final Managers managers = new Managers();

  @Override
  protected ClusterManager getClusterManager() {
    return managers.next();
  }
}
