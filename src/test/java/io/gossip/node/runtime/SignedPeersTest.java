package io.gossip.node.runtime;

import static io.gossip.FileModes.assertMode;
import static io.gossip.Futures.await;
import static io.gossip.member.MemberState.ALIVE;
import static io.gossip.node.LoopbackPeers.patient;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.KeysAnswer;
import io.gossip.bus.StateJson;
import io.gossip.client.GossipClient;
import io.gossip.core.message.serf.KeyResponse;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.node.Impostor;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.gossip.storage.StorageOptions;
import io.gossip.storage.StorageVerticle;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members that sign, on real sockets and with real keys. */
@Timeout(60)
class SignedPeersTest {
  private static final List<String> KEYS =
      List.of("AAECAwQFBgcICQoLDA0ODw==", "DwECAwQFBgcICQoLDA0ODwECAwQFBgcICQoLDA0ODw4=");

  @TempDir Path folder;
  private final LoopbackPeers peers = new LoopbackPeers();

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  private GossipOptions signed(String name) {
    return LoopbackPeers.quick(name)
        .setSigned(true)
        .setSigningKey(folder.resolve(name + ".key").toString());
  }

  private static String publicKey(String pair) {
    byte[] both = Base64.getDecoder().decode(pair.strip());
    return Base64.getEncoder().encodeToString(Arrays.copyOfRange(both, 32, 64));
  }

  @Test
  void signedTagsAreAcceptedAndTheKeyFileIsOwnerOnly() throws Exception {
    String seed = "127.0.0.1:" + peers.start(signed("a")).actualPort();
    peers.start(signed("b").setSeeds(List.of(seed)));
    peers.start(LoopbackPeers.quick("c").setSeeds(List.of(seed)));
    for (String name : List.of("a", "b", "c")) {
      peers.awaitView(name, 20, Map.of("a", ALIVE, "b", ALIVE, "c", ALIVE));
    }
    for (String name : List.of("b", "c")) {
      GossipClient client = peers.client(name);
      await(client.tags(Map.of("role", "new")));
      assertEquals(List.of(), await(client.everywhere(10_000)), name);
      Waiting.until(
          peers.vertx(),
          10,
          () -> peers.client("a").members(),
          list -> "new".equals(LoopbackPeers.find(list.members(), name).tags().get("role")));
    }
    Path key = folder.resolve("b.key");
    assertMode("rw-------", key);
  }

  /** A listed member cannot be replaced, even by an impostor that joined first. */
  @Test
  void aListedMemberIsAcceptedOnlyWithItsKey() throws Exception {
    Path file = folder.resolve("b.key");
    String own = publicKey(SigningKey.ofFile(file.toString()));
    String seed =
        "127.0.0.1:"
            + peers.start(signed("a").setMemberKeys(Map.of("b", own, "c", own))).actualPort();
    peers.start(signed("b").setSeeds(List.of(seed)));
    peers.start(signed("c").setSeeds(List.of(seed)));
    peers.start(signed("d").setSeeds(List.of(seed)));
    peers.awaitView("a", 20, Map.of("a", ALIVE, "b", ALIVE, "d", ALIVE));
    Waiting.until(
        peers.vertx(),
        10,
        () -> peers.client("a").stats(),
        stats -> stats.getJsonObject("counters").getLong("refused.unsigned", 0L) > 0);
  }

  /** Members that do not sign execute the operation too, and their responses count. */
  @Test
  void keysChangeInAClusterOfSigningAndOtherMembers() throws Exception {
    String seed =
        "127.0.0.1:" + peers.start(patient(signed("a")).setEncrypt(KEYS.get(0))).actualPort();
    for (GossipOptions other : List.of(signed("b"), LoopbackPeers.quick("c"))) {
      peers.start(patient(other).setEncrypt(KEYS.get(0)).setSeeds(List.of(seed)));
    }
    for (String name : List.of("a", "b", "c")) {
      peers.awaitView(name, 20, Map.of("a", ALIVE, "b", ALIVE, "c", ALIVE));
    }
    for (String name : List.of("a", "c")) {
      KeysAnswer answer = await(peers.client(name).installKey(KEYS.get(1)));
      assertTrue(answer.complete(), name + ": " + answer);
    }
  }

  /**
   * An attacker with the cluster key sends the query in a member's name, and receives the
   * responses.
   */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void keyOperationsCannotBeForgedForASigningMember(boolean signs) throws Exception {
    List<GossipVerticle> both = new ArrayList<>();
    for (String name : List.of("a", "b")) {
      GossipOptions options = signs ? signed(name) : LoopbackPeers.quick(name);
      List<String> seeds =
          both.isEmpty() ? List.of() : List.of("127.0.0.1:" + both.get(0).actualPort());
      both.add(peers.start(options.setEncrypt(KEYS.get(0)).setSeeds(seeds)));
    }
    peers.awaitView("b", 20, Map.of("a", ALIVE, "b", ALIVE));
    try (Impostor impostor = new Impostor(KEYS.get(0))) {
      KeyResponse answer = impostor.install(KEYS.get(1), "a", both.get(1).actualPort());
      assertEquals(!signs, answer.result(), answer.toString());
      String why = signs ? "not signed with the key that a is known by" : "";
      assertEquals(why, answer.message());
    }
  }

  @Test
  void stateCannotBeForgedForASigningMember() throws Exception {
    String seed = "127.0.0.1:" + peers.start(signed("a").setEncrypt(KEYS.get(0))).actualPort();
    GossipVerticle b = peers.start(signed("b").setEncrypt(KEYS.get(0)).setSeeds(List.of(seed)));
    peers.awaitView("b", 20, Map.of("a", ALIVE, "b", ALIVE));
    await(peers.client("a").state().set("role", "web"));
    awaitRole("web");
    try (Impostor impostor = new Impostor(KEYS.get(0))) {
      impostor.write("role", "\"forged\"", "a", b.actualPort());
      Waiting.until(
          peers.vertx(),
          10,
          () -> peers.client("b").stats(),
          stats -> stats.getJsonObject("counters").getLong("refused.unsigned", 0L) > 0);
    }
    awaitRole("web");
    await(peers.client("a").state().set("role", "db"));
    awaitRole("db");
  }

  private void awaitRole(String role) throws Exception {
    Waiting.until(
        peers.vertx(),
        20,
        () -> peers.client("b").state().list(),
        list ->
            list.entries().stream()
                .anyMatch(
                    entry ->
                        entry.peer().equals("a") && role.equals(StateJson.value(entry.value()))));
  }

  @Test
  void theStoreKeepsTheKey() throws Exception {
    for (String kind : List.of("sqlite", "file")) {
      StorageOptions storage =
          new StorageOptions()
              .setAddress(kind)
              .setKind(kind)
              .setFile(folder.resolve(kind).toString());
      String keys = "";
      for (int run = 0; run < 2; run++) {
        String store = await(peers.vertx().deployVerticle(new StorageVerticle(storage)));
        GossipVerticle peer =
            new GossipVerticle(LoopbackPeers.quick(kind).setStorage(true).setSigned(true));
        String id = await(peers.vertx().deployVerticle(peer));
        String key = LoopbackPeers.nodeOf(peer).publicKey();
        assertEquals(44, key.length());
        assertTrue(keys.isEmpty() || keys.equals(key), kind + " keeps " + keys + " not " + key);
        keys = key;
        await(peers.vertx().undeploy(id));
        await(peers.vertx().undeploy(store));
      }
    }
  }

  @Test
  void signingNeedsAPlaceForTheKey() {
    IllegalArgumentException problem =
        assertThrows(
            IllegalArgumentException.class,
            () -> peers.start(LoopbackPeers.quick("a").setSigned(true)));
    assertEquals(
        "signed must be used with a store that can persist the key, or with a signingKey file, was true",
        problem.getMessage());
  }
}
