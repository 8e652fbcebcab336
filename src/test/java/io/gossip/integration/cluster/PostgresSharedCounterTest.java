package io.gossip.integration.cluster;

import io.gossip.Slow;
import io.vertx.core.Vertx;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.shareddata.ClusteredSharedCounterTest;
import java.util.List;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.experimental.categories.Category;
import org.junit.rules.ExternalResource;

/** Vert.x' own tests. */
@Category(Slow.class)
public class PostgresSharedCounterTest extends ClusteredSharedCounterTest {
  @ClassRule public static final PostgresServer POSTGRES = new PostgresServer();

  @Rule public final Slice slice = new Slice("testCompareAndSet", "testGetAndIncrement");

  @Rule public final ExternalResource empty = POSTGRES.empty();

  private final Managers managers = new Managers();

  @Override
  protected ClusterManager getClusterManager() {
    return managers.next(POSTGRES.agreement());
  }

  @Override
  protected void close(List<Vertx> nodes) throws Exception {
    super.close(ClosingNodes.ignoreFailedWrites(nodes));
  }
}
