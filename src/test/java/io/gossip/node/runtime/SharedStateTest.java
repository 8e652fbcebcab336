package io.gossip.node.runtime;

import static io.gossip.Futures.await;
import static io.gossip.member.MemberState.ALIVE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.bus.FailureCode;
import io.gossip.bus.Schemas;
import io.gossip.bus.StateJson;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LocalBus;
import io.gossip.client.StateClient;
import io.gossip.member.Bytes;
import io.gossip.member.HostAndPort;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** State that three peers share on real sockets. */
@Timeout(60)
class SharedStateTest {
  private final LoopbackPeers peers = new LoopbackPeers();

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  private StateClient state(String peer) {
    return peers.client(peer).state();
  }

  /** Waits for these keys, beside those with which each peer tells how it is set. */
  private void awaitShown(String peer, Map<String, Object> expected) throws Exception {
    Waiting.until(
        peers.vertx(),
        20,
        () ->
            state(peer)
                .list()
                .map(
                    list ->
                        list.entries().stream()
                            .filter(entry -> !entry.key().equals(OwnSettings.KEY))
                            .collect(
                                Collectors.toMap(
                                    entry -> entry.peer() + "/" + entry.key(),
                                    entry -> StateJson.value(entry.value())))),
        expected::equals);
  }

  @Test
  void whatOneWritesAllSeeAndHear() throws Exception {
    peers.group("a", "b", "c");
    BlockingQueue<StateEntry> heard = new LinkedBlockingQueue<>();
    await(
        new LocalBus(peers.vertx())
            .listen(
                new Addresses("c").state(),
                json -> {
                  Schemas.assertValid("state", json);
                  heard.add(StateJson.decode(json));
                })
            .completion());
    StateEntry set = await(state("a").set("store", new JsonObject().put("ranges", 7)));
    assertEquals(1, set.version().counter());
    await(state("b").set("role", "web"));
    Map<String, Object> all = Map.of("a/store", new JsonObject().put("ranges", 7), "b/role", "web");
    for (String peer : new String[] {"a", "b", "c"}) {
      awaitShown(peer, all);
    }
    assertEquals(set.version(), await(state("c").get("a", "store")).version());
    await(state("b").delete("role"));
    awaitShown("c", Map.of("a/store", new JsonObject().put("ranges", 7)));
    heard.poll(5, TimeUnit.SECONDS);
    heard.poll(5, TimeUnit.SECONDS);
    StateEntry gone = heard.poll(5, TimeUnit.SECONDS);
    assertEquals("role", gone.key());
    assertTrue(gone.gone());
  }

  /** Whoever does not wait for each answer is served in the order of the requests all the same. */
  @Test
  void whatIsSetAfterADeletionStays() throws Exception {
    peers.start("a");
    StateClient a = state("a");
    for (int i = 0; i < 20; i++) {
      await(a.set("role", "old"));
      await(Future.all(a.delete("role"), a.set("role", i)));
      assertEquals(String.valueOf(i), await(a.get("role")).value().text());
    }
  }

  @Test
  void whoHasJoinedHoldsTheStateOfTheGroup() throws Exception {
    GossipVerticle a = peers.start("a");
    await(state("a").set("role", "web"));
    GossipVerticle b = peers.start("b");
    assertEquals(
        "", await(LoopbackPeers.nodeOf(b).join(new HostAndPort("127.0.0.1", a.actualPort()))));
    assertEquals("\"web\"", await(state("b").get("a", "role")).value().text());
    List<String> seeds = List.of("127.0.0.1:" + b.actualPort());
    GossipVerticle c = peers.start(LoopbackPeers.quick("c").setSeeds(seeds));
    await(LoopbackPeers.nodeOf(c).inStep());
    assertEquals("\"web\"", await(state("c").get("a", "role")).value().text());
  }

  @Test
  @Slow
  void aValueOf60KilobytesAndOneWithATimeToLive() throws Exception {
    peers.group("a", "b");
    String large = "x".repeat(60_000);
    await(state("a").set("large", large));
    awaitShown("b", Map.of("a/large", large));
    await(state("b").set("brief", 1, 5_000, ""));
    awaitShown("a", Map.of("a/large", large, "b/brief", 1));
    awaitShown("a", Map.of("a/large", large));
  }

  @Test
  void whoWritesLearnsWhenAllHaveIt() throws Exception {
    List<GossipVerticle> group = peers.group("a", "b", "c");
    peers.awaitView("a", 10, Map.of("a", ALIVE, "b", ALIVE, "c", ALIVE));
    Bytes one = Bytes.ofText("1");
    Bytes large = Bytes.wrap(new byte[60_000]);
    for (Map<String, Bytes> values :
        List.of(Map.of("k", one, "l", one), Map.of("vertx.x", large, "vertx.y", large))) {
      NodeState state = LoopbackPeers.nodeOf(group.get(0)).state();
      StateVersion version = await(state.setAll(values));
      assertEquals(List.of(), await(state.confirmed(version, 5_000)));
      for (GossipVerticle peer : group) {
        for (Map.Entry<String, Bytes> each : values.entrySet()) {
          StateEntry held =
              await(LoopbackPeers.nodeOf(peer).state().get("a", each.getKey())).orElseThrow();
          assertEquals(each.getValue(), held.value());
          assertEquals(version, held.version());
        }
      }
    }
    awaitShown("b", Map.of("a/k", 1, "a/l", 1)); // the event bus has nothing of vertx.
  }

  @Test
  void refusalsNameWhatIsWrong() throws Exception {
    peers.start("a");
    assertEquals(
        "the state of this peer must not exceed 65536 bytes, was 70003",
        refusal(FailureCode.TOO_LARGE, state("a").set("k", "x".repeat(70_000))));
    assertEquals("this peer has no key k", refusal(FailureCode.NOT_FOUND, state("a").delete("k")));
    assertEquals(
        "z has no visible key k", refusal(FailureCode.NOT_FOUND, state("a").get("z", "k")));
    assertTrue(
        refusal(FailureCode.BAD_REQUEST, state("a").set("channels", "ledger"))
            .startsWith(
                "the key channels must not be restricted to a channel, and must be an array of names"));
    assertTrue(
        refusal(FailureCode.BAD_REQUEST, state("a").set("vertx.node", 1))
            .startsWith(
                "key must be outside the prefix vertx. (reserved for the cluster manager)"));
    await(peers.client("a").leave());
    refusal(FailureCode.NOT_STARTED, state("a").set("k", 1));
  }

  private static String refusal(FailureCode code, Future<?> asked) {
    ReplyException failure = assertThrows(ReplyException.class, () -> await(asked));
    assertEquals(code.code(), failure.failureCode());
    return failure.getMessage();
  }
}
