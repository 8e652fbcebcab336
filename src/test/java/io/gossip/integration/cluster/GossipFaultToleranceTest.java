package io.gossip.integration.cluster;

import io.gossip.Slow;
import io.gossip.bus.OthersAnswer;
import io.gossip.config.member.ConfigFile;
import io.gossip.member.Member;
import io.gossip.member.MemberState;
import io.gossip.node.GossipOptions;
import io.gossip.node.Waiting;
import io.gossip.node.runtime.GossipNode;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.eventbus.FaultToleranceTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.Rule;
import org.junit.experimental.categories.Category;
import org.junit.rules.TemporaryFolder;

/**
 * Vert.x's own test of killed nodes. Its processes construct no manager, and find this one through
 * its configuration file.
 */
@Category(Slow.class)
public class GossipFaultToleranceTest extends FaultToleranceTest {
  @Rule public final TemporaryFolder folder = new TemporaryFolder();
  private final Managers managers = new Managers();

  @Override
  protected ClusterManager getClusterManager() {
    return managers.next();
  }

  /** The survivor is asked next, and on a busy machine it may learn of the failures later. */
  @Override
  protected void afterNodesKilled() throws Exception {
    super.afterNodesKilled();
    GossipNode peer = Managers.nodeOf(((GossipClusterManager) vertx.clusterManager()));
    List<Member> killed =
        peer.members().await(10, TimeUnit.SECONDS).members().stream()
            .filter(member -> member.state() == MemberState.DEAD)
            .toList();
    assertEquals(2, killed.size());
    for (Member member : killed) {
      Waiting.until(vertx, 60, () -> peer.whyOthers(member.name()), this::heldForFailed);
    }
  }

  private boolean heldForFailed(OthersAnswer others) {
    return !others.answers().isEmpty()
        && others.answers().values().stream().allMatch(told -> told.state() == MemberState.DEAD);
  }

  @Override
  protected List<String> getExternalNodeSystemProperties() {
    try {
      Path config = folder.newFile().toPath();
      GossipOptions gossip =
          new GossipOptions()
              .setHost("127.0.0.1")
              .setPort(0)
              .setStorage(false)
              .setSeeds(List.of(managers.seed()));
      GossipClusterOptions options =
          new GossipClusterOptions()
              .setGossip(gossip)
              .setSharedData("memory")
              .setExpectNodes(1)
              .setJoinMillis(Managers.JOIN_MILLIS);
      Files.writeString(config, options.toJson().encode());
      return List.of(
          "-XX:TieredStopAtLevel=1",
          "-XX:+UseSerialGC",
          "-Xmx128m",
          "-D" + ConfigFile.PROPERTY + "=" + config,
          "-Dorg.slf4j.simpleLogger.defaultLogLevel=error");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
