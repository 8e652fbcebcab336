package io.gossip.node;

import static io.gossip.Futures.within;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.bus.internal.VertxNode;
import io.gossip.client.GossipClient;
import io.gossip.client.NotExclusive;
import io.gossip.client.SingletonDeployment;
import io.gossip.client.StateClient;
import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.member.HostAndPort;
import io.gossip.member.Member;
import io.gossip.member.MemberState;
import io.gossip.member.StateEntry;
import io.gossip.node.runtime.DefaultName;
import io.gossip.storage.StorageOptions;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.Counter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Several peers start from copies of one store. */
@Slow
@Timeout(120)
class CopiedStoreTest {
  @TempDir Path folder;
  private final StorageOptions storage = new StorageOptions();
  private StoredPeers rig;
  private GossipVerticle seed;
  private String dialect = "serf";

  @BeforeEach
  void create() {
    rig = new StoredPeers(folder, storage);
  }

  @AfterEach
  void close() throws Exception {
    rig.peers.close();
  }

  private GossipOptions unnamed(String address) {
    return StoredPeers.options(address, seed).setName(null).setDialect(dialect).setSigned(true);
  }

  /** Runs a peer once, copies its store, and returns its name. */
  private String image(String configuredName, String... copies) throws Exception {
    seed = rig.peers.start(LoopbackPeers.quick("seed").setDialect(dialect));
    String name = rig.start(unnamed("original").setName(configuredName)).name();
    within(30, rig.peers.client("original").state().set("imaged", 1));
    aliveAtSeed(2);
    rig.stop("original");
    aliveAtSeed(1);
    for (String copy : copies) {
      Files.copy(rig.file("original"), rig.file(copy));
    }
    return name;
  }

  private GossipVerticle startOriginal() throws Exception {
    GossipVerticle original = rig.start(unnamed("original"));
    aliveAtSeed(2);
    return original;
  }

  private Set<String> aliveAtSeed(int count) throws Exception {
    return rig.until(
        () ->
            seed.node()
                .members()
                .map(
                    list ->
                        list.members().stream()
                            .filter(member -> member.state() == MemberState.ALIVE)
                            .map(Member::name)
                            .collect(Collectors.toSet())),
        names -> names.size() == count);
  }

  @ParameterizedTest
  @CsvSource({"sqlite, serf", "file, memberlist"})
  void aCopyTakesAndKeepsANameAndSigningKeyOfItsOwn(String kind, String spoken) throws Exception {
    storage.setKind(kind);
    dialect = spoken;
    String name = image(null, "copy");
    GossipVerticle original = startOriginal();
    GossipVerticle copy = rig.start(unnamed("copy"));
    int port = copy.actualPort();
    StateClient state = rig.peers.client("copy").state();
    within(30, state.set("early", 2));
    within(30, copy.node().inStep());

    assertEquals(Set.of("seed", name, DefaultName.of(port)), aliveAtSeed(3));
    assertEquals(name, original.name());
    assertEquals(port, copy.actualPort());
    assertNotEquals(original.node().publicKey(), copy.node().publicKey());
    rig.until(() -> rig.peers.client("seed").state().get(copy.name(), "early"), entry -> true);

    rig.stop("copy");
    GossipVerticle again = rig.start(unnamed("copy"));
    assertEquals(copy.name(), again.name());
    assertEquals(copy.node().publicKey(), again.node().publicKey());
    assertEquals("1", within(30, state.get("imaged")).value().text());
    assertEquals("2", within(30, state.get("early")).value().text());
    assertThrows(ReplyException.class, () -> within(30, state.get(name, "early")));
  }

  @Test
  void copiesThatStartTogetherAllJoin() throws Exception {
    String name = image(null, "a", "b", "c");
    List<String> copies = List.of("a", "b", "c");
    for (String copy : copies) {
      rig.startStore(copy);
    }
    within(
        30,
        Future.all(
            copies.stream()
                .map(copy -> rig.peers.vertx().deployVerticle(new GossipVerticle(unnamed(copy))))
                .toList()));
    assertTrue(aliveAtSeed(4).contains(name));
  }

  @Test
  void servicesThatRunBeforeALateJoinContinueUnderTheNewName() throws Exception {
    GossipOptions alone = StoredPeers.options("original").setName(null);
    String name = rig.start(alone).name();
    rig.stop("original");
    Files.copy(rig.file("original"), rig.file("copy"));
    seed = rig.start(alone);
    GossipVerticle copy = rig.start(alone.setAddress("copy"));
    GossipClient client = rig.peers.client("copy");
    within(30, client.setTag("role", "web"));
    serveEcho(client);
    SingletonDeployment job =
        within(30, client.singleton("job", () -> new VerticleBase() {}, NotExclusive.singleton()));
    rig.until(() -> Future.succeededFuture(job.member()), Optional.of(name)::equals);

    assertEquals("", within(30, copy.node().join(new HostAndPort("127.0.0.1", seed.actualPort()))));

    assertEquals(Set.of(name, copy.name()), aliveAtSeed(2));
    assertEquals(Map.of("role", "web"), within(30, client.self()).tags());
    rig.until(() -> rig.peers.client("original").keyed("echo").request("k", "x"), "ok"::equals);
    rig.until(() -> Future.succeededFuture(job.member()), Optional.of(copy.name())::equals);
  }

  @Test
  void transientKeysStayLiveUnderTheNewNameUntilARestart() throws Exception {
    GossipOptions alone = StoredPeers.options("original").setName(null);
    String name = rig.start(alone).name();
    rig.stop("original");
    Files.copy(rig.file("original"), rig.file("copy"));
    seed = rig.start(alone);
    GossipVerticle copy = rig.start(alone.setAddress("copy"));
    StateClient state = rig.peers.client("copy").state();
    within(30, state.setTransient("online", new JsonObject()));

    assertEquals("", within(30, copy.node().join(new HostAndPort("127.0.0.1", seed.actualPort()))));

    assertEquals(Set.of(name, copy.name()), aliveAtSeed(2));
    StateClient other = rig.peers.client("original").state();
    rig.until(() -> other.get(copy.name(), "online"), entry -> true);
    for (StateClient reader : List.of(state, other)) {
      assertEquals(
          List.of(copy.name()),
          within(30, reader.listLive("online")).stream().map(StateEntry::peer).toList());
    }

    rig.stop("copy");
    rig.start(alone);
    assertEquals(List.of(), within(30, state.listLive("online")));
  }

  @Test
  void aServiceThatStartsWithTheCopyServes() throws Exception {
    image(null, "copy");
    startOriginal();
    rig.start(unnamed("copy"));
    serveEcho(rig.peers.client("copy"));
    rig.until(() -> rig.peers.client("seed").keyed("echo").request("k", "x"), "ok"::equals);
  }

  private void serveEcho(GossipClient client) throws Exception {
    Deployable server =
        context ->
            client
                .keyed("echo")
                .serve(
                    NotExclusive.keyed(),
                    key -> Future.succeededFuture(request -> Future.succeededFuture("ok")));
    within(30, rig.peers.vertx().deployVerticle(server));
  }

  @Test
  void aClusteredNodeStartsUnderItsNewName() throws Exception {
    String name = image(null, "copy");
    startOriginal();
    GossipClusterManager manager =
        new GossipClusterManager(
            new GossipClusterOptions()
                .setSharedData("memory")
                .setExpectNodes(1)
                .setGossip(unnamed("copy"))
                .setStorage(new StorageOptions().setFile(rig.file("copy").toString())));
    Vertx node = within(30, Vertx.builder().withClusterManager(manager).buildClustered());
    try {
      assertEquals(Set.of("seed", name, VertxNode.member(manager.getNodeId())), aliveAtSeed(3));
      assertEquals(
          1L, within(30, node.sharedData().getCounter("c").compose(Counter::incrementAndGet)));
    } finally {
      within(30, node.close());
    }
  }

  @Test
  void aNameThatWasOnceConfiguredIsNeverReplaced() throws Exception {
    String name = image("shop-vertx-1", "copy");
    startOriginal();
    GossipVerticle copy = rig.start(unnamed("copy"));
    Waiting.until(
        rig.peers.vertx(),
        90,
        () -> copy.node().members().map("running").otherwise(Throwable::getMessage),
        text -> text.endsWith("restart it with a different name (option name)"));
    assertEquals(name, copy.name());
  }
}
