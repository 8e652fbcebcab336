package io.gossip.integration.cluster;

import io.gossip.Slow;
import io.vertx.core.Vertx;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.shareddata.ClusteredAsyncMapTest;
import java.util.List;
import org.junit.Rule;
import org.junit.experimental.categories.Category;

/** Vert.x' own tests. */
@Category(Slow.class)
public class GossipClusteredAsyncMapTest extends ClusteredAsyncMapTest {
  static {
    StoredClasses.allow();
  }

  @Rule
  public final Slice slice =
      new Slice(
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

  @Override
  protected void close(List<Vertx> nodes) throws Exception {
    super.close(ClosingNodes.ignoreFailedWrites(nodes));
  }
}
