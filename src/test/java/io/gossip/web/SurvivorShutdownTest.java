package io.gossip.web;

import static io.gossip.Futures.within;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Slow;
import io.gossip.client.GossipClient;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The last surviving voter is replaced before the operator recovers, on real sockets. */
@Slow
class SurvivorShutdownTest {
  private final QuorumCluster cluster = new QuorumCluster();

  @AfterEach
  void close() throws Exception {
    cluster.close();
  }

  @Test
  void replacementRecoversTheData(@TempDir Path folder) throws Exception {
    cluster.start(folder, 1);
    cluster.crashMajority();
    Vertx added = cluster.replaceSurvivor();
    within(60, GossipClient.create(added).recover());
    assertEquals("v", within(60, added.sharedData().getAsyncMap("m").compose(map -> map.get("k"))));
  }
}
