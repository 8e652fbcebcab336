package io.gossip.node.transport;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.OnOldestVertx;
import io.gossip.Slow;
import io.gossip.assembly.MemberCalls;
import io.gossip.bus.FailureCode;
import io.gossip.bus.NotDeliveredException;
import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.wire.Keyring;
import io.gossip.core.wire.StreamCodec;
import io.gossip.core.wire.WireOptions;
import io.gossip.member.Bytes;
import io.gossip.member.Dialect;
import io.gossip.member.Evidence;
import io.gossip.member.Member;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberCounts;
import io.gossip.member.MemberDetails;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.internal.QuorumStatus;
import io.gossip.node.stats.Counters;
import io.gossip.node.stats.Faults;
import io.gossip.node.stats.ForeignSources;
import io.gossip.node.stats.MonotonicClock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.net.NetSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Member a calls member b over real sockets. Link time passes only when a test ticks. */
@Timeout(90)
@OnOldestVertx
class PeerCallsTest implements InboundStreams.Answerer {
  private static final long NEVER = TimeUnit.HOURS.toMillis(1);
  private static final long LINK_TIMEOUT_MILLIS = 60_000;
  private static final Bytes OLD_KEY = Bytes.ofText("0123456789abcdef");
  private static final Bytes NEW_KEY = Bytes.ofText("fedcba9876543210");
  private static final Bytes LARGEST = Bytes.wrap(new byte[MemberCalls.MAX_PAYLOAD_BYTES]);

  private final Vertx vertx = Vertx.vertx();
  private final Context loop = vertx.getOrCreateContext();
  private final Counters counters = new Counters();
  private final Keyring keysOfA = Keyring.of(List.of(OLD_KEY));
  private final Keyring keysOfB = Keyring.of(List.of(OLD_KEY));
  private final PeerCalls a = new PeerCalls(NEVER);
  private final PeerCalls b = new PeerCalls(NEVER);
  private final List<String> received = new ArrayList<>();
  private final List<Promise<Bytes>> held = new ArrayList<>();
  private final List<NetSocket> accepted = new ArrayList<>();
  private final InboundStreams streams =
      new InboundStreams(
          vertx,
          NEVER,
          this,
          new StreamCodec(WireOptions.PLAIN.withKeyring(keysOfB)),
          counters,
          new ForeignSources(new MonotonicClock(), counters, "", traffic -> {}),
          () -> QuorumStatus.UNKNOWN);
  private final InboundStreams.Upgrade receiver = start(b, "b", keysOfB);
  private volatile MemberAddress address;

  private InboundStreams.Upgrade start(PeerCalls calls, String name, Keyring keys) {
    return calls.start(
        loop,
        name,
        WireOptions.PLAIN.withKeyring(keys),
        counters,
        new Faults(counters),
        member -> member.equals("b") ? address : null,
        LINK_TIMEOUT_MILLIS);
  }

  @BeforeEach
  void listen() {
    start(a, "a", keysOfA);
    b.serve(
        "echo",
        (from, payload, timeout) -> {
          received.add(payload.slice(0, Math.min(5, payload.length())).text().trim());
          return Future.succeededFuture(payload);
        });
    b.serve("hold", (from, payload, timeout) -> Future.future(held::add));
    int port =
        on(() ->
                vertx
                    .createNetServer()
                    .connectHandler(
                        socket -> {
                          accepted.add(socket);
                          streams.accept(socket);
                        })
                    .listen(0, "127.0.0.1"))
            .await()
            .actualPort();
    address = MemberAddress.parse("127.0.0.1:" + port);
  }

  @AfterEach
  void close() {
    vertx.close().await();
  }

  @Test
  void aRelayedCallNamesItsCallerAndKeepsItsOutcome() throws Exception {
    connect();
    b.serve(
        "who",
        (from, payload, timeout) ->
            Future.succeededFuture(Bytes.ofText(from + " " + payload.text())));
    Bytes text = Bytes.ofText("Zoë");
    assertEquals("a Zoë", a.relay("b", "b", "who", text, 20_000).await().text());
    for (List<String> target :
        List.of(List.of("c", "who"), List.of("b", "none"), List.of("b", RelayedCalls.ENDPOINT))) {
      Future<Bytes> refused = a.relay("b", target.get(0), target.get(1), text, 20_000);
      assertThrows(NotDeliveredException.class, refused::await);
    }
    Future<Bytes> damaged = a.call("b", RelayedCalls.ENDPOINT, text, 20_000);
    assertEquals(400, assertThrows(ReplyException.class, damaged::await).failureCode());
  }

  @Test
  void callsOfAllSizesKeepTheirOrderOnOneConnection() throws Exception {
    connect();
    List<Future<Bytes>> calls = new ArrayList<>();
    List<Bytes> payloads = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      Bytes payload = Bytes.ofText(i + " ".repeat(i % 10 == 0 ? 100_000 : 5));
      payloads.add(payload);
      calls.add(call("echo", payload));
    }

    assertEquals(payloads, Future.all(calls).await(30, SECONDS).list());
    assertEquals(numbers(200), on(() -> List.copyOf(received)));
    assertEquals(LARGEST, call("echo", LARGEST).await(30, SECONDS));
    assertEquals(1, on(accepted::size));
  }

  @Test
  void failuresSayWhetherTheCallWasDelivered() throws Exception {
    connect();
    b.serve(
        "busy", (from, payload, left) -> Future.failedFuture(FailureCode.CONFLICT.failure("x")));
    b.serve(
        "moved",
        (from, payload, left) -> Future.failedFuture(new NotDeliveredException(421, "ask c")));
    Bytes tooLarge = Bytes.wrap(new byte[MemberCalls.MAX_PAYLOAD_BYTES + 1]);
    b.serve("large", (from, payload, left) -> Future.succeededFuture(tooLarge));

    assertMayHaveRun(409, "x", call("busy", Bytes.EMPTY));
    assertMayHaveRun(413, "response", call("large", Bytes.EMPTY));
    assertMayHaveRun(504, "no response within 20 ms", a.call("b", "hold", Bytes.EMPTY, 20));
    assertNotDelivered(421, "ask c", call("moved", Bytes.EMPTY));
    assertNotDelivered(503, "no endpoint other", call("other", Bytes.EMPTY));
    assertNotDelivered(413, "request", call("echo", tooLarge));
    assertNotDelivered(404, "c is not a live member", a.call("c", "echo", Bytes.EMPTY, NEVER));
  }

  @Test
  void aRefusedConnectionFailsTheWaitingCalls() throws Exception {
    try (Socket notListening = new Socket()) {
      notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      address = MemberAddress.parse("127.0.0.1:" + notListening.getLocalPort());

      assertNotDelivered(503, "cannot connect to " + address, call("echo", Bytes.EMPTY));
    }
  }

  @Test
  void aLostConnectionEndsItsCallsAndIsReplaced() throws Exception {
    Future<Bytes> written = connectAndHold();

    run(() -> HardClose.of(accepted.get(0)));

    assertMayHaveRun(504, "was lost", written);
    Future<Bytes> next = call("echo", Bytes.EMPTY);
    tick(1);
    assertEquals(Bytes.EMPTY, next.await(30, SECONDS));
  }

  @Test
  void aSilentConnectionIsGivenUpButASlowHandlerIsNot() throws Exception {
    Future<Bytes> slow = connectAndHold();
    int timeoutTicks = (int) (LINK_TIMEOUT_MILLIS / LinkTicker.MILLIS);
    for (int round = 0; round <= timeoutTicks / CallLink.PING_TICKS; round++) {
      long before = on(() -> counters.get("streams.bytes.in"));
      tick(CallLink.PING_TICKS);
      // The ping and the pong: each a frame with a header, one message and a tag.
      until(() -> counters.get("streams.bytes.in") == before + 2 * (4 + 18 + 16));
    }
    assertFalse(slow.isComplete());

    run(() -> accepted.get(0).pause());
    tick(timeoutTicks);

    assertMayHaveRun(504, "no response within 60000 ms", slow);
  }

  @Test
  @Slow
  void aFullQueueRefusesCallsAndAFailedMemberEndsTheRest() throws Exception {
    connect();
    run(() -> accepted.get(0).pause());
    List<Future<Bytes>> calls = new ArrayList<>();
    while (calls.isEmpty() || !calls.get(calls.size() - 1).isComplete()) {
      calls.add(call("echo", LARGEST));
      run(() -> {});
      assertTrue(calls.size() < 200);
    }
    assertNotDelivered(429, "67108864 bytes", calls.get(calls.size() - 1));

    run(() -> a.changed(event(MemberEventType.FAILED, MemberState.DEAD)));

    assertMayHaveRun(504, "the member has left or failed", calls.get(0));
    assertNotDelivered(404, "the member has left or failed", calls.get(calls.size() - 2));
  }

  @Test
  void aCallThatTimesOutInTheQueueIsNeverSent() throws Exception {
    connect();
    run(() -> HardClose.of(accepted.get(0)));
    until(() -> counters.get("requests.links.broken") == 1);

    assertNotDelivered(504, "not sent within 1 ms", a.call("b", "echo", Bytes.ofText("late"), 1));

    tick(1);
    call("echo", Bytes.ofText("next")).await(30, SECONDS);
    assertEquals(List.of("next"), on(() -> List.copyOf(received)));
  }

  @Test
  void aResponseIsAwaitedBrieflyAfterALeave() throws Exception {
    Future<Bytes> answered = connectAndHold();
    Future<Bytes> unanswered = call("hold", Bytes.EMPTY);
    until(() -> held.size() == 2);

    run(() -> a.changed(event(MemberEventType.LEAVE, MemberState.LEFT)));
    run(() -> held.get(0).complete(OLD_KEY));

    assertEquals(OLD_KEY, answered.await(30, SECONDS));
    tick(CallLink.GRACE_TICKS);
    assertMayHaveRun(504, "the member has left or failed", unanswered);
  }

  @Test
  void aStoppingMemberReportsWhichCallsItHasNotDispatched() throws Exception {
    Future<Bytes> dispatched = connectAndHold();
    run(() -> accepted.get(0).pause());
    Future<Bytes> unread = call("echo", Bytes.EMPTY);
    // After a round trip on the same event loop, the call is in the paused socket's buffer.
    PeerCalls other = new PeerCalls(NEVER);
    start(other, "c", keysOfA);
    other.call("b", "echo", Bytes.EMPTY, NEVER).await(30, SECONDS);

    run(receiver::close);

    assertMayHaveRun(504, "the outcome is unknown", dispatched);
    assertNotDelivered(503, "the member has closed the connection", unread);
  }

  @Test
  void aStoppingCallerEndsItsCalls() throws Exception {
    Future<Bytes> written = connectAndHold();

    run(a::close);

    assertMayHaveRun(504, "this peer has stopped", written);
    assertNotDelivered(503, "not running", call("echo", Bytes.EMPTY));
  }

  @Test
  void aChangeOfKeyLosesNothingAndKeepsTheOrder() throws Exception {
    Future<Bytes> slow = connectAndHold();
    run(() -> accepted.get(0).pause());
    List<Future<Bytes>> calls = new ArrayList<>(List.of(call("echo", Bytes.ofText("0"))));
    run(
        () -> {
          keysOfB.add(NEW_KEY);
          keysOfA.add(NEW_KEY);
          keysOfA.use(NEW_KEY);
        });
    calls.add(call("echo", Bytes.ofText("1")));
    tick(2);

    run(() -> accepted.get(0).resume());

    Future.all(calls).await(30, SECONDS);
    assertEquals(numbers(2), on(() -> List.copyOf(received)));
    assertEquals(2, on(accepted::size));
    run(() -> held.get(0).complete(NEW_KEY));
    assertEquals(NEW_KEY, slow.await(30, SECONDS));
  }

  @Test
  void aCallOnAnAbandonedConnectionDoesNotRunAfterLaterOnes() throws Exception {
    connect();
    run(() -> accepted.get(0).pause());
    Future<Bytes> delayed = call("echo", Bytes.ofText("old"));
    PeerCalls reconnected = new PeerCalls(NEVER);
    start(reconnected, "a", keysOfA);
    reconnected.call("b", "echo", Bytes.ofText("new"), NEVER).await(30, SECONDS);

    run(() -> accepted.get(0).resume());

    assertThrows(ReplyException.class, () -> delayed.await(30, SECONDS));
    assertEquals(List.of("new"), on(() -> List.copyOf(received)));
  }

  @Test
  void aMemberWithoutRequestLinksIsRecognizedAndAskedAgainLater() throws Exception {
    assertNotDelivered(409, "does not support request links", call("echo", Bytes.EMPTY));
    assertNotDelivered(409, "does not support request links", call("echo", Bytes.EMPTY));
    assertEquals(1, on(accepted::size));

    tick(OutboundCalls.UNSUPPORTED_TICKS);

    connect();
  }

  @Test
  void theCallsInProgressAtAMemberAreLimited() throws Exception {
    int fitting = Endpoints.MAX_IN_PROGRESS_BYTES / (LARGEST.length() + Endpoints.CALL_BYTES);
    for (int i = 0; i < fitting; i++) {
      b.call("b", "hold", LARGEST, NEVER);
    }

    assertNotDelivered(429, "in progress", b.call("b", "echo", LARGEST, NEVER));

    run(() -> held.get(0).complete(Bytes.EMPTY));
    assertEquals(LARGEST, b.call("b", "echo", LARGEST, NEVER).await(30, SECONDS));
  }

  private void connect() throws Exception {
    run(() -> streams.upgrade(receiver));
    call("echo", Bytes.EMPTY).await(30, SECONDS);
    run(received::clear);
  }

  private Future<Bytes> connectAndHold() throws Exception {
    connect();
    Future<Bytes> call = call("hold", Bytes.EMPTY);
    until(() -> held.size() == 1);
    return call;
  }

  private Future<Bytes> call(String endpoint, Bytes payload) {
    return a.call("b", endpoint, payload, NEVER);
  }

  private MemberEvent event(MemberEventType type, MemberState state) {
    Member member =
        new Member("b", address, state, 1, Map.of(), 0, false, Dialect.SERF, MemberDetails.NONE);
    return new MemberEvent(
        "run", 1, 0, type, member, MemberCounts.of(List.of(member)), "", Evidence.NONE);
  }

  private static List<String> numbers(int count) {
    return IntStream.range(0, count).mapToObj(Integer::toString).toList();
  }

  private static void assertNotDelivered(int code, String text, Future<Bytes> call) {
    assertEquals(NotDeliveredException.class, failure(code, text, call).getClass());
  }

  private static void assertMayHaveRun(int code, String text, Future<Bytes> call) {
    assertEquals(ReplyException.class, failure(code, text, call).getClass());
  }

  private static ReplyException failure(int code, String text, Future<Bytes> call) {
    ReplyException failure = assertThrows(ReplyException.class, () -> call.await(30, SECONDS));
    assertEquals(code, failure.failureCode(), failure.getMessage());
    assertTrue(String.valueOf(failure.getMessage()).contains(text), failure.getMessage());
    return failure;
  }

  private void tick(int ticks) {
    run(() -> IntStream.range(0, ticks).forEach(i -> a.tick()));
  }

  private void until(BooleanSupplier condition) {
    long deadline = System.nanoTime() + SECONDS.toNanos(30);
    while (!on(condition::getAsBoolean)) {
      assertTrue(System.nanoTime() - deadline < 0, () -> on(counters::toJson).encode());
      vertx.timer(1).await();
    }
  }

  private void run(Runnable action) {
    on(
        () -> {
          action.run();
          return true;
        });
  }

  private <T> T on(Supplier<T> action) {
    return Future.<T>future(done -> loop.runOnContext(now -> done.complete(action.get()))).await();
  }

  @Override
  public boolean attached() {
    return true;
  }

  /** Responds to the hello as earlier releases, Serf and memberlist do. */
  @Override
  public void streamReceived(long token, MemberAddress from, GossipMessage request) {
    streams.reply(token, new Ack(0, Bytes.NIL, Announcement.NONE));
  }

  @Override
  public void watcherEnded(long token) {}
}
