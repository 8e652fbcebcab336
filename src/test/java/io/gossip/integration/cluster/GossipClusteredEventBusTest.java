package io.gossip.integration.cluster;

import io.gossip.Slow;
import io.vertx.core.Completable;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.tests.eventbus.ClusteredEventBusTest;
import io.vertx.tests.eventbus.WrappedClusterManager;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.Assert;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/**
 * Vert.x's own tests of a clustered event bus. Those inherited from the local bus only vary the
 * message content, and run with {@code -Dfull}.
 */
@Category(Slow.class)
public class GossipClusteredEventBusTest extends ClusteredEventBusTest {
  @Rule
  public final Slice slice =
      new Slice(
          Arrays.stream(ClusteredEventBusTest.class.getDeclaredMethods())
              .map(Method::getName)
              .toArray(String[]::new));

  private final Managers managers = new Managers();

  /** Some tests wrap the manager, which then cannot see that the bus is on loopback. */
  @Override
  protected ClusterManager getClusterManager() {
    ClusteredBusOptions plain = new ClusteredBusOptions().setPlain(true);
    return new GossipClusterManager(managers.options().setEventBus(plain));
  }

  @Override
  protected void close(List<Vertx> nodes) throws Exception {
    super.close(ClosingNodes.ignoreFailedWrites(nodes));
  }

  /** The original fails only the first lookup, which a node's startup probe may make. */
  @Test
  @Override
  public void testHandleCloseRemovesStaleOutboundConnectionOnConnectFailure() {
    AtomicBoolean failing = new AtomicBoolean(true);
    startNodes(
        2,
        () ->
            new WrappedClusterManager(getClusterManager()) {
              @Override
              public void getNodeInfo(String nodeId, Completable<NodeInfo> done) {
                if (failing.get()) {
                  done.fail("induced failure");
                } else {
                  super.getNodeInfo(nodeId, done);
                }
              }
            });
    vertices[1].eventBus().consumer(ADDRESS1, job -> job.reply("done")).completion().await();
    EventBus bus = vertices[0].eventBus();
    Assert.assertFalse(bus.sender(ADDRESS1).write("lost").map(true).otherwise(false).await());
    failing.set(false);
    Assert.assertEquals("done", bus.request(ADDRESS1, "delivered").await().body());
  }
}
