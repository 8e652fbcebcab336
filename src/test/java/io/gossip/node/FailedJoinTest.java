package io.gossip.node;

import static io.gossip.Futures.within;
import static io.gossip.node.LoopbackPeers.quick;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.member.HostAndPort;
import io.gossip.node.runtime.GossipNode;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetServer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A peer that cannot join says what each of its seeds did. */
@Slow
@Timeout(60)
class FailedJoinTest {
  private static final String KEY = "A".repeat(22) + "==";
  private static final String OTHER_KEY = "Q".repeat(22) + "==";

  private final LoopbackPeers peers = new LoopbackPeers();

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"serf", "memberlist"})
  void eachSeedIsNamedWithItsCause(String dialect) throws Exception {
    NetServer silent =
        within(
            30,
            peers.vertx().createNetServer().connectHandler(socket -> {}).listen(0, "127.0.0.1"));
    GossipVerticle stopped = peers.start("stopped");
    int otherKey = peers.start(quick("key").setEncrypt(OTHER_KEY)).actualPort();
    Map<Integer, String> causes =
        Map.of(
            stopped.actualPort(),
            "connection refused",
            silent.actualPort(),
            "no response",
            otherKey,
            "wrong encryption key",
            peers.start("plain").actualPort(),
            "it has no encryption key, but this peer requires one",
            peers.start(quick("label").setEncrypt(KEY).setLabel("x")).actualPort(),
            "closed the connection; check the port and the label");
    within(30, stopped.node().close());
    List<String> seeds = causes.keySet().stream().map(port -> "127.0.0.1:" + port).toList();
    GossipNode node =
        peers.start(quick("lost").setDialect(dialect).setEncrypt(KEY).setSeeds(seeds)).node();

    JsonObject stats =
        Waiting.until(peers.vertx(), 30, node::stats, each -> each.containsKey("problems"));
    for (String text :
        List.of(stats.getJsonArray("problems").getString(0), stats.getString("notReady"))) {
      causes.forEach((port, cause) -> assertTrue(text.contains(port + " (" + cause + ")"), text));
    }
    HostAndPort encrypted = new HostAndPort("127.0.0.1", otherKey);
    assertEquals("wrong encryption key", within(30, node.join(encrypted)));
    assertEquals(
        "it uses an encryption key, but this peer has none",
        within(30, peers.start("keyless").node().join(encrypted)));
  }
}
