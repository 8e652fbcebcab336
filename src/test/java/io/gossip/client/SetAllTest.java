package io.gossip.client;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.app.Gossip;
import io.gossip.member.StateEntry;
import io.gossip.node.GossipOptions;
import io.gossip.node.LoopbackPeers;
import io.gossip.storage.StorageOptions;
import io.gossip.testing.FakeGossip;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SetAllTest {
  private static final Map<String, Object> VALUES =
      Map.of("shard.count", 4, "shard.owner", JsonObject.of("name", "a"));

  private final LoopbackPeers peers = new LoopbackPeers();
  private final Vertx vertx = peers.vertx();

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  @Test
  void aMemberThatIsInStepHasAllKeysWithOneVersion() throws Exception {
    int seed = peers.start("a").actualPort();
    await(peers.client("a").state().setAll(VALUES));
    peers.start(LoopbackPeers.quick("b").setSeeds(List.of("127.0.0.1:" + seed)));

    await(peers.client("b").inStep());

    assertOneChange(peers.client("b"));
  }

  @Test
  void theFakeWritesOneChangeToo() throws Exception {
    FakeGossip.create(vertx, "fake");
    await(peers.client("fake").state().setAll(VALUES));

    assertOneChange(peers.client("fake"));
  }

  @Test
  void theKeysSurviveARestart(@TempDir Path folder) throws Exception {
    StorageOptions store = new StorageOptions().setFile(folder.resolve("gossip.db").toString());
    GossipOptions options = new GossipOptions().setName("a").setPort(0);
    Gossip first = await(Gossip.start(vertx, store, options, null));
    await(first.client().state().withStoreErrors().setAll(VALUES));
    await(first.close());

    Gossip second = await(Gossip.start(vertx, store, options, null));

    assertThat(await(second.client().state().listLive("shard.")))
        .map(entry -> entry.value().text())
        .containsExactly("4", "{\"name\":\"a\"}");
    await(second.close());
  }

  private static void assertOneChange(GossipClient client) throws TimeoutException {
    List<StateEntry> entries = await(client.state().listLive("shard."));
    assertThat(entries).map(StateEntry::key).containsExactly("shard.count", "shard.owner");
    assertThat(entries.getFirst().version()).isEqualTo(entries.getLast().version());
  }

  private static <T> T await(Future<T> result) throws TimeoutException {
    return result.await(30, SECONDS);
  }
}
