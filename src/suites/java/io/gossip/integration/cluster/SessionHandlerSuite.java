package io.gossip.integration.cluster;

import io.gossip.interop.LoopbackPorts;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.ext.web.it.sstore.ClusteredSessionHandlerTest;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;

/** Vert.x Web's tests of clustered sessions, against the default backend. */
public class SessionHandlerSuite extends ClusteredSessionHandlerTest {
  private final Managers managers = new Managers();

  /** The inherited tests use fixed ports. They are always free in a network namespace. */
  @BeforeAll
  public static void requirePorts() {
    Assumptions.assumeTrue(
        IntStream.rangeClosed(8080, 8083).allMatch(LoopbackPorts::free),
        "needs ports 8080 to 8083");
  }

  @Override
  protected ClusterManager getClusterManager() {
    return managers.next();
  }
}
