package io.gossip.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.spi.cluster.ClusteredNode;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A custom agreement that fails to start. */
@Timeout(60)
class BrokenAgreementTest {
  private static final class Broken implements Agreement {
    @Override
    public void joined(Vertx vertx, ClusteredNode node) {
      throw new IllegalStateException("no address of the database is set");
    }

    @Override
    public <K, V> Future<AsyncMap<K, V>> map(String name) {
      throw new UnsupportedOperationException(name);
    }

    @Override
    public Future<Lock> lock(String name, long timeoutMillis) {
      throw new UnsupportedOperationException(name);
    }

    @Override
    public Future<Counter> counter(String name) {
      throw new UnsupportedOperationException(name);
    }

    @Override
    public Future<Void> leave() {
      throw new IllegalStateException("it has never begun");
    }
  }

  @Test
  void failsTheStartOfItsNode() {
    GossipClusterManager manager = new Managers().next(new Broken());
    Future<Vertx> start = Managers.start(manager, new VertxOptions());
    Exception why =
        assertThrows(IllegalStateException.class, () -> start.await(20, TimeUnit.SECONDS));
    assertEquals("no address of the database is set", why.getMessage());
    assertFalse(manager.isActive(), "it has left its group");
  }
}
