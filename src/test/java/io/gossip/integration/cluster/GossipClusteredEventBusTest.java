package io.gossip.integration.cluster;

import io.gossip.Slow;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.eventbus.ClusteredEventBusTest;
import java.lang.reflect.Method;
import java.util.Arrays;
import org.junit.Rule;
import org.junit.experimental.categories.Category;

/**
 * Vert.x' own tests of a clustered event bus. Those that it inherits from the bus of one process
 * only vary what is in a message: they run with {@code -Dfull}.
 */
@Category(Slow.class)
public class GossipClusteredEventBusTest extends ClusteredEventBusTest {
  @Rule
  public final Slice slice =
      Slice.unlessFull(
          Arrays.stream(ClusteredEventBusTest.class.getDeclaredMethods())
              .map(Method::getName)
              .toArray(String[]::new));

  private final Managers managers = new Managers();

  @Override
  protected ClusterManager getClusterManager() {
    return managers.next();
  }
}
