package io.gossip.node;

import static io.gossip.Futures.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Slow;
import io.gossip.bus.Schemas;
import io.gossip.member.MemberState;
import io.gossip.node.runtime.GossipNode;
import io.gossip.storage.StorageOptions;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a real store tells a restarted peer about the members that are gone. */
@Timeout(120)
@Slow
class StoredMembersTest {
  private StoredPeers rig;
  private GossipVerticle first;
  private GossipVerticle second;

  @BeforeEach
  void startTwo(@TempDir Path folder) throws Exception {
    rig = new StoredPeers(folder, new StorageOptions());
    first = rig.start(StoredPeers.options("a"));
    second = rig.start(StoredPeers.options("b", first));
    rig.peers.awaitState("a", 30, "b", MemberState.ALIVE);
  }

  @AfterEach
  void close() throws Exception {
    rig.peers.close();
  }

  @Test
  void aReplacementAndItsProbationSurviveARestart() throws Exception {
    within(30, second.node().close());
    rig.peers.awaitState("a", 30, "b", MemberState.DEAD);
    GossipVerticle third = rig.start(StoredPeers.options("c", first));
    rig.until(first.node()::stats, stats -> stats.containsKey("replaced"));
    rig.stop("a");

    GossipNode back = rig.start(StoredPeers.options("a", third)).node();
    rig.peers.awaitState("a", 30, "c", MemberState.ALIVE);
    JsonObject stats = within(30, back.stats());

    Schemas.assertValid("stats", stats);
    assertThat(stats.getJsonArray("replaced")).containsExactly("b");
    assertThat(stats.getJsonObject("gauges").getInteger("members.failed")).isEqualTo(1);
    assertThat(stats.getJsonObject("gauges").getInteger("replaced.members")).isEqualTo(1);
    assertThat(stats.getJsonArray("problems")).isNull();

    rig.stop("c");
    rig.until(back::stats, current -> !current.containsKey("replaced"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aMissingMemberHasFailedOnlyIfThePeerDidNotLeave(boolean graceful) throws Exception {
    if (!graceful) {
      within(30, first.node().close());
    }
    within(30, rig.peers.vertx().undeploy(first.deploymentID()).otherwiseEmpty());
    within(30, second.node().close());
    GossipNode back = rig.peers.start(StoredPeers.options("a")).node();

    assertThat(within(30, back.stats()).getJsonArray("unseen")).containsExactly("b");
    rig.until(back::stats, stats -> !stats.containsKey("unseen"));
    rig.peers.awaitView(
        "a",
        30,
        graceful
            ? Map.of("a", MemberState.ALIVE)
            : Map.of("a", MemberState.ALIVE, "b", MemberState.DEAD));
  }
}
