package io.gossip.integration.cluster;

import io.gossip.Slow;
import io.vertx.core.Vertx;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.shareddata.ClusteredAsynchronousLockTest;
import java.util.List;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.rules.ExternalResource;

/** Vert.x' own tests. */
@Category(Slow.class)
@SuppressWarnings("JUnitMethodInvoked") // The overrides enable tests that Vert.x ignores.
public class PostgresAsynchronousLockTest extends ClusteredAsynchronousLockTest {
  @ClassRule public static final PostgresServer POSTGRES = new PostgresServer();

  @Rule
  public final Slice slice =
      new Slice("testReleaseTwice", "testAcquireTimeout", "testLockReleasedForClosedNode");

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

  @Test
  @Override
  public void testLockReleasedForClosedNode() throws Exception {
    super.testLockReleasedForClosedNode();
  }

  @Test
  @Override
  public void testLockReleasedForKilledNode() throws Exception {
    super.testLockReleasedForKilledNode();
  }
}
