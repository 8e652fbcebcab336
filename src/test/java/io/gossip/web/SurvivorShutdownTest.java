package io.gossip.web;

import static io.gossip.web.QuorumCluster.await;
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
    await(GossipClient.create(added).recover());
    assertEquals("v", await(added.sharedData().getAsyncMap("m").compose(map -> map.get("k"))));
  }
}
