package io.gossip.node.runtime;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.bus.FailureCode;
import io.gossip.bus.MessageHeard;
import io.gossip.bus.NotDeliveredException;
import io.gossip.bus.QueryAnswers;
import io.gossip.bus.Schemas;
import io.gossip.bus.internal.DirectRequest;
import io.gossip.client.GossipClient;
import io.gossip.client.TypedRequests;
import io.gossip.member.Bytes;
import io.gossip.member.MemberState;
import io.gossip.node.GossipOptions;
import io.gossip.node.LoopbackPeers;
import io.gossip.testing.FakeGossip;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.ReplyException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(90)
class DirectRequestsTest {
  private static final int LIMIT = DirectRequest.MAX_PAYLOAD_BYTES;

  private final LoopbackPeers peers = new LoopbackPeers();
  private final GossipClient a = peers.client("a");
  private final GossipClient b = peers.client("b");

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  @Test
  void oneHandlerRespondsAndMessageHandlersSeeNothing() throws Exception {
    startPeers();
    BlockingQueue<MessageHeard> messages = new LinkedBlockingQueue<>();
    b.onMessages(messages::add);
    AtomicInteger calls = new AtomicInteger();
    for (int handler = 0; handler < 2; handler++) {
      b.onQuery(
          "echo",
          request -> {
            calls.incrementAndGet();
            assertEquals("a", request.from());
            return Future.succeededFuture(request.payload());
          });
    }
    for (int size : new int[] {0, 10, LIMIT}) {
      DirectRequest request = new DirectRequest("b", "echo", Bytes.wrap(new byte[size]), 20_000);
      QueryAnswers.Response response = TypedRequests.send(a, request).await(30, SECONDS);
      assertEquals(new QueryAnswers.Response("b", request.payload()), response);
    }
    assertEquals(3, calls.get());
    a.message(Bytes.ofText("first"), "b");
    assertEquals("first", messages.take().payload().text());
    Schemas.assertValid("direct-request", request("b", "echo").toJson());
  }

  @Test
  @Slow
  void aBurstIsDeliveredCompletelyAndInOrder() throws Exception {
    startPatientPeers();
    List<Integer> order = new CopyOnWriteArrayList<>();
    AtomicInteger next = new AtomicInteger();
    b.onQuery(
        "echo",
        request -> {
          int number = Integer.parseInt(request.payload().text().trim());
          if (number != next.getAndIncrement()) {
            order.add(number);
          }
          return Future.succeededFuture(request.payload());
        });
    List<Future<?>> responses = new ArrayList<>();
    for (int i = 0; i < DirectRequests.MAX_PENDING; i++) {
      Bytes payload = Bytes.ofText(i + " ".repeat(i % 10 == 9 ? 0 : 2_048));
      responses.add(
          TypedRequests.send(
              a, new DirectRequest("b", "echo", payload, DirectRequest.MAX_TIMEOUT_MILLIS)));
    }

    Future.all(responses).await(70, SECONDS);

    assertEquals(List.of(), order, "requests out of order");
  }

  @Test
  void aBurstOfMessagesIsDeliveredCompletelyAndInOrder() throws Exception {
    startPatientPeers();
    BlockingQueue<MessageHeard> messages = new LinkedBlockingQueue<>();
    b.onMessages(messages::add);
    for (int i = 0; i < 300; i++) {
      a.message(Bytes.ofText(i + " ".repeat(i % 10 == 9 ? 0 : 2_048)), "b");
    }

    for (int i = 0; i < 300; i++) {
      assertEquals(Integer.toString(i), messages.take().payload().text().trim());
    }
  }

  @Test
  void failuresReachTheCaller() throws Exception {
    startPeers();
    assertFailures(a, b, "b");
  }

  @Test
  void theFakePeerFailsInTheSameWay() {
    FakeGossip.create(peers.vertx(), "a");
    assertFailures(a, a, FakeGossip.SELF);
  }

  @Test
  void aRequestFailsAsSoonAsTheMemberLeaves() throws Exception {
    startPeers();
    CountDownLatch received = new CountDownLatch(1);
    b.onQuery(
        "slow",
        request -> {
          received.countDown();
          return Promise.<Bytes>promise().future();
        });
    Future<?> response = TypedRequests.send(a, request("b", "slow"));
    received.await();
    b.leave();
    assertFails(504, "request slow to member b failed: the member has left or failed", response);
  }

  @Test
  void theNumberOfPendingRequestsIsLimited() throws Exception {
    peers.start("a");
    a.onQuery("slow", request -> Promise.<Bytes>promise().future());
    for (int i = 0; i < DirectRequests.MAX_PENDING; i++) {
      TypedRequests.send(a, request("a", "slow"));
    }
    assertNotDelivered(
        429, "10000 requests are already waiting", TypedRequests.send(a, request("a", "slow")));
  }

  private static void assertFailures(GossipClient caller, GossipClient receiver, String to) {
    receiver.onQuery("conflict", any -> Future.failedFuture(FailureCode.CONFLICT.failure("busy")));
    receiver.onQuery("null", any -> Future.succeededFuture());
    receiver.onQuery("large", any -> Future.succeededFuture(Bytes.wrap(new byte[LIMIT + 1])));
    receiver.onQuery("slow", any -> Promise.<Bytes>promise().future());
    assertFails(
        409,
        "request conflict to member " + to + " failed: busy",
        TypedRequests.send(caller, request(to, "conflict")));
    assertFails(504, "the handler returned null", TypedRequests.send(caller, request(to, "null")));
    assertFails(413, "524288", TypedRequests.send(caller, request(to, "large")));
    receiver.onQuery(
        "nested", any -> TypedRequests.send(caller, request("nobody", "x")).mapEmpty());
    assertFails(404, "nobody", TypedRequests.send(caller, request(to, "nested")));
    assertNotDelivered(
        503, "no handler is registered", TypedRequests.send(caller, request(to, "unknown")));
    assertNotDelivered(404, "nobody", TypedRequests.send(caller, request("nobody", "slow")));
    assertFails(
        504,
        "request slow",
        TypedRequests.send(caller, new DirectRequest(to, "slow", Bytes.EMPTY, 20)));
    for (long timeout : new long[] {0, -10_000, Long.MAX_VALUE}) {
      assertNotDelivered(
          400,
          "timeoutMillis",
          TypedRequests.send(caller, new DirectRequest(to, "slow", Bytes.EMPTY, timeout)));
    }
    assertNotDelivered(
        413,
        "524288",
        TypedRequests.send(
            caller, new DirectRequest(to, "slow", Bytes.wrap(new byte[LIMIT + 1]), 20)));
  }

  private void startPeers() throws Exception {
    peers.group("a", "b");
    awaitPeers();
  }

  /** The peers share the processors with a burst, which must not make them suspect each other. */
  private void startPatientPeers() throws Exception {
    int port = peers.start(patient("a")).actualPort();
    peers.start(patient("b").setSeeds(List.of("127.0.0.1:" + port)));
    awaitPeers();
  }

  private static GossipOptions patient(String name) {
    return LoopbackPeers.options(name)
        .setAddress(name)
        .setProbeIntervalMillis(30_000L)
        .setTcpTimeoutMillis(60_000);
  }

  private void awaitPeers() throws Exception {
    peers.awaitState("a", 30, "b", MemberState.ALIVE);
    peers.awaitState("b", 30, "a", MemberState.ALIVE);
  }

  private static DirectRequest request(String to, String name) {
    return new DirectRequest(to, name, Bytes.EMPTY, DirectRequest.MAX_TIMEOUT_MILLIS);
  }

  private static void assertFails(int code, String text, Future<?> response) {
    assertEquals(ReplyException.class, failure(code, text, response).getClass());
  }

  private static void assertNotDelivered(int code, String text, Future<?> response) {
    assertEquals(NotDeliveredException.class, failure(code, text, response).getClass());
  }

  private static ReplyException failure(int code, String text, Future<?> response) {
    ReplyException failure = assertThrows(ReplyException.class, () -> response.await(30, SECONDS));
    assertEquals(code, failure.failureCode(), failure.getMessage());
    assertTrue(String.valueOf(failure.getMessage()).contains(text), failure.getMessage());
    return failure;
  }
}
