package io.gossip.node;

import static io.gossip.Futures.within;
import static io.gossip.node.StoredPeers.options;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.gossip.Slow;
import io.gossip.client.GossipClient;
import io.gossip.member.MemberState;
import io.gossip.storage.StorageOptions;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A peer with a real store restarts with other seeds. */
@Slow
@Timeout(90)
class MovedPeerTest {
  @TempDir Path folder;
  private final StorageOptions storage = new StorageOptions();
  private StoredPeers rig;
  private GossipClient mover;

  @BeforeEach
  void create() {
    rig = new StoredPeers(folder, storage);
    mover = rig.peers.client("mover");
  }

  @AfterEach
  void close() throws Exception {
    rig.peers.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"sqlite", "file"})
  void itTakesOnlyItsOwnStateToTheNewCluster(String kind) throws Exception {
    storage.setKind(kind);
    GossipVerticle test = rig.peers.start("test");
    GossipVerticle prod = rig.peers.start("prod");
    rig.start(options("prod-2", prod));
    rig.peers.awaitState("prod", 10, "prod-2", MemberState.ALIVE);
    GossipVerticle first = rig.start(options("mover", test));
    within(30, mover.state().set("own", 1));
    within(30, rig.peers.client("test").state().set("database", "test-db"));
    rig.until(() -> mover.state().get("test", "database"), entry -> true);
    within(30, first.node().close());
    rig.stop("mover");
    rig.peers.awaitState("test", 30, "mover", MemberState.DEAD);

    for (int run = 0; run < 2; run++) {
      rig.start(options("mover", prod).setPort(first.actualPort()));
      rig.until(() -> rig.peers.client("prod").state().get("mover", "own"), entry -> true);
      long before = within(30, packetsFromTest());
      rig.until(this::packetsFromTest, packets -> packets >= before + 3);

      Map<String, MemberState> all =
          Map.of(
              "prod-2", MemberState.ALIVE, "prod", MemberState.ALIVE, "mover", MemberState.ALIVE);
      rig.peers.awaitView("mover", 10, all);
      rig.peers.awaitView("prod", 10, all);
      assertFalse(
          within(30, mover.state().list()).entries().stream()
              .anyMatch(entry -> entry.peer().equals("test")));
      rig.stop("mover");
    }
  }

  private GossipVerticle restartWithTwoNewMembers(UnaryOperator<GossipOptions> configure)
      throws Exception {
    GossipVerticle test = rig.start(configure.apply(options("test")));
    GossipVerticle prod = rig.start(configure.apply(options("prod")));
    rig.start(configure.apply(options("prod-2", prod)));
    rig.start(configure.apply(options("mover", test)));
    rig.peers.awaitState("prod", 10, "prod-2", MemberState.ALIVE);
    rig.peers.awaitState("mover", 10, "test", MemberState.ALIVE);
    rig.stop("mover");
    rig.start(configure.apply(options("mover", prod)));
    return test;
  }

  @Test
  void theWarningNamesTheCommandThatReunitesTheCluster() throws Exception {
    String test = "127.0.0.1:" + restartWithTwoNewMembers(options -> options).actualPort();
    rig.until(
        mover::stats,
        stats -> String.valueOf(stats.getValue("problems")).contains("'gossip join " + test + "'"));

    within(30, mover.join(List.of(test)));
    rig.peers.awaitState("test", 10, "prod-2", MemberState.ALIVE);
    rig.until(mover::stats, stats -> !stats.containsKey("problems"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLabelOrKeyKeepsTheClusterTogether(boolean key) throws Exception {
    String secret = Base64.getEncoder().encodeToString(new byte[32]);
    restartWithTwoNewMembers(
        options -> key ? options.setEncrypt(secret) : options.setLabel("shop"));
    rig.peers.awaitState("test", 10, "prod-2", MemberState.ALIVE);
  }

  /** These are its attempts to reconnect, because it has no other member. */
  private Future<Long> packetsFromTest() {
    return rig.peers
        .client("test")
        .stats()
        .map(stats -> stats.getJsonObject("counters").getLong("packets.out"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "127.0.0.1:1 127.0.0.1:2",
        "127.0.0.1:1",
        "127.0.0.1:1 127.0.0.1:3",
        "127.0.0.1:1 127.0.0.1:2 127.0.0.1:3"
      })
  void storedMembersAreJoinedAtOnceIfOneSeedRemains(String seeds) throws Exception {
    GossipVerticle first =
        rig.start(options("mover").setSeeds(List.of("127.0.0.1:1", "127.0.0.1:2")));
    rig.peers.start(options("test", first));
    rig.peers.awaitState("mover", 10, "test", MemberState.ALIVE);
    rig.stop("mover");

    rig.start(options("mover").setSeeds(List.of(seeds.split(" ", -1))));
    rig.peers.awaitState("mover", 10, "test", MemberState.ALIVE);
    assertNull(within(30, mover.stats()).getValue("problems"));
  }
}
