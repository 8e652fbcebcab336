package io.gossip.client;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.FailureCode;
import io.gossip.bus.JoinResult;
import io.gossip.bus.QueryAnswers;
import io.gossip.bus.QueryRequest;
import io.gossip.bus.Schemas;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LocalBus;
import io.gossip.member.Bytes;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberState;
import io.gossip.node.Leftovers;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class GossipClientTest {
  private final Vertx vertx = Vertx.vertx();
  private final GossipClient client = GossipClient.create(vertx);

  @AfterEach
  void close() throws Exception {
    vertx.close().await(10, TimeUnit.SECONDS);
  }

  @Test
  void everyCallIsAnswered() throws Exception {
    FakePeer peer = new FakePeer(vertx, Addresses.DEFAULT, "r");
    peer.change("a", 1);
    MemberList list = await(client.members());
    assertEquals("r", list.run());
    assertEquals(1, list.seq());
    assertEquals(List.of("a"), list.members().stream().map(Member::name).toList());

    JoinResult joined = await(client.join(List.of("h.example", "h.example:1")));
    assertEquals(1, joined.joined());
    assertTrue(joined.results().get(0).ok());
    assertEquals("refused", joined.results().get(1).error());
    assertEquals(Map.of("k", "v"), await(client.tags(Map.of("k", "v"))));
    JsonObject stats = await(client.stats());
    Schemas.assertValid("stats", stats);
    assertEquals(1, stats.getJsonObject("counters").getInteger("packets"));
    await(client.leave());
    await(client.rejoin());
  }

  @Test
  void withoutAPeerEveryCallFailsAsNotStarted() {
    List<Future<?>> calls =
        List.of(
            client.members(),
            client.join(List.of("a:1")),
            client.leave(),
            client.rejoin(),
            client.tags(Map.of()),
            client.inStep(),
            client.stats());
    for (Future<?> call : calls) {
      ReplyException failure = assertThrows(ReplyException.class, () -> await(call));
      assertEquals(FailureCode.NOT_STARTED.code(), failure.failureCode());
    }
  }

  @Test
  void aMissingArgumentIsNamed() {
    Map<String, Executable> calls =
        Map.of(
            "tags", () -> client.tags(null),
            "addresses", () -> client.join(null),
            "payload", () -> client.event("x", (Buffer) null),
            "name", () -> client.event(null),
            "handler", () -> client.onMembers(null),
            "key", () -> client.state().set(null, 1),
            "member", () -> client.why(null),
            "value", () -> client.group("role", null));
    calls.forEach(
        (argument, call) ->
            assertEquals(
                argument + " must not be null",
                assertThrows(NullPointerException.class, call).getMessage()));
  }

  @Test
  void refusalsKeepTheirCode() {
    new FakePeer(vertx, Addresses.DEFAULT, "r");
    ReplyException bad =
        assertThrows(ReplyException.class, () -> await(client.join(List.of("a:99999"))));
    assertEquals(FailureCode.BAD_REQUEST.code(), bad.failureCode());
    assertTrue(bad.getMessage().contains("a:99999"), bad.getMessage());
    ReplyException large =
        assertThrows(ReplyException.class, () -> await(client.tags(Map.of("k", "v".repeat(600)))));
    assertEquals(FailureCode.TOO_LARGE.code(), large.failureCode());
    assertTrue(large.getMessage().contains("512"), large.getMessage());
  }

  @Test
  void withoutAStoreWhyIsOnlyThePresent() throws Exception {
    FakePeer peer = new FakePeer(vertx, Addresses.DEFAULT, "r");
    peer.change("a", 4);
    assertEquals(MemberState.ALIVE, await(client.why("a")).state());
    assertEquals(List.of(), await(client.why("a")).events());
    ReplyException nobody = assertThrows(ReplyException.class, () -> await(client.why("nobody")));
    assertEquals(FailureCode.NOT_FOUND.code(), nobody.failureCode());
  }

  @Test
  void aListenerHearsChangesUntilItIsClosed() throws Exception {
    FakePeer peer = new FakePeer(vertx, Addresses.DEFAULT, "r");
    BlockingQueue<MemberEvent> heard = new LinkedBlockingQueue<>();
    BlockingQueue<MemberEvent> witness = new LinkedBlockingQueue<>();
    Registration registration = client.onMembers(heard::add);
    client.onMembers(witness::add);
    peer.change("a", 1);
    assertEquals(1, take(heard).seq());
    await(registration.close());
    peer.change("a", 2);
    take(witness);
    assertEquals(2, take(witness).seq());
    assertTrue(heard.isEmpty());
  }

  @Test
  void clientsOfTwoPeersDoNotMix() throws Exception {
    FakePeer first = new FakePeer(vertx, Addresses.DEFAULT, "r");
    FakePeer second = new FakePeer(vertx, new Addresses("other"), "s");
    BlockingQueue<MemberEvent> heard = new LinkedBlockingQueue<>();
    GossipClient other = GossipClient.create(vertx, "other");
    other.onMembers(heard::add);
    first.change("a", 1);
    second.change("b", 1);
    assertEquals("b", take(heard).member().name());
    assertEquals("s", await(other.members()).run());
    assertFalse(await(client.members()).run().equals("s"));
  }

  private static <T> T take(BlockingQueue<T> queue) throws InterruptedException {
    T value = queue.poll(5, TimeUnit.SECONDS);
    assertFalse(value == null, "nothing came in 5 s");
    return value;
  }

  @Test
  void aQueryThatIsOverListensNoMore() throws Exception {
    AtomicReference<Future<JsonObject>> answer = new AtomicReference<>();
    new LocalBus(vertx).serve(Addresses.DEFAULT.query(), body -> answer.get());
    int before = Leftovers.addresses(vertx.eventBus());
    for (Future<JsonObject> end :
        List.of(
            Future.succeededFuture(new QueryAnswers(List.of(), List.of()).toJson()),
            Future.<JsonObject>failedFuture("not now"))) {
      answer.set(end);
      client
          .query(QueryRequest.of("q", Bytes.EMPTY), each -> {})
          .transform(ended -> Future.succeededFuture())
          .await(5, TimeUnit.SECONDS);
      awaitAddresses(before);
    }
  }

  @Test
  void whatIsClosedListensNoMore() throws Exception {
    new FakePeer(vertx, Addresses.DEFAULT, "r");
    int before = Leftovers.addresses(vertx.eventBus());
    List<Registration> registrations =
        List.of(
            client.onMembers(event -> {}),
            client.onEvents(event -> {}),
            client.onQuery("q", query -> Future.succeededFuture()),
            client.state().onChange(entry -> {}),
            client.follow(NOTHING));
    awaitAddresses(before + 4); // two listen for members
    for (Registration registration : registrations) {
      await(registration.close());
    }
    awaitAddresses(before);
  }

  private void awaitAddresses(int count) throws Exception {
    Waiting.until(
        vertx,
        5,
        () -> Future.succeededFuture(Leftovers.addresses(vertx.eventBus())),
        now -> now == count);
  }

  private static final MemberFollower NOTHING =
      new MemberFollower() {
        @Override
        public void listed(MemberView view) {}

        @Override
        public void changed(MemberEvent event, MemberView view) {}
      };
}
