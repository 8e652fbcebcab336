package io.gossip.node.transport;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.wire.LinkHandshake;
import io.gossip.core.wire.WireOptions;
import io.gossip.member.Bytes;
import io.gossip.node.stats.Counters;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** The flow control and limits of the receiving ends of request links. */
class InboundCallsTest {
  private final FakeLoop loop = new FakeLoop();
  private final Counters counters = new Counters();
  private Supplier<Future<Bytes>> response = Future::succeededFuture;
  private final Endpoints endpoints =
      new Endpoints(
          loop.context, Map.of("e", (from, payload, timeout) -> response.get()), counters);
  private final InboundCalls calls =
      new InboundCalls(loop.context, "b", WireOptions.PLAIN, counters, endpoints, 100);

  @Test
  void requestsAreNotReadWhileResponsesAreCongested() {
    FakeSocket remote = accept("a");
    call(remote, 1);
    assertFalse(remote.paused);
    remote.congested = true;
    call(remote, 2);
    assertTrue(remote.paused);
    remote.drain();
    assertFalse(remote.paused);
    assertEquals(2, counters.get("requests.in"));
  }

  @Test
  void onlyBytesThatGetNoResponseAreAcknowledged() {
    FakeSocket remote = accept("a");
    remote.sendFrame(CallMessage.signal(CallMessage.Type.PING, 1).encode());
    loop.tick(3);
    assertEquals(List.of(CallMessage.signal(CallMessage.Type.PONG, 1)), remote.takeCalls());
    remote.send((byte) 0);
    loop.tick(3);
    assertEquals(List.of(CallMessage.PROGRESS), remote.takeCalls());
  }

  @Test
  void nothingIsDispatchedAfterAnUnexpectedMessage() {
    FakeSocket remote = accept("a");
    remote.sendFrame(
        request(4, Bytes.EMPTY).encode(),
        CallMessage.response(5, Bytes.EMPTY).encode(),
        request(6, Bytes.EMPTY).encode());
    assertEquals(List.of(CallMessage.signal(CallMessage.Type.CLOSING, 4)), remote.takeCalls());
    assertTrue(remote.closed);
    assertEquals(1, counters.get("requests.in"));
  }

  @Test
  void aNewLinkSupersedesOnlyTheLinksOfTheSameCaller() {
    FakeSocket old = accept("a");
    FakeSocket other = accept("c");
    call(accept("a"), 2);
    call(old, 1);
    call(other, 1);
    assertTrue(old.closed);
    assertEquals(List.of(CallMessage.response(1, Bytes.EMPTY)), other.takeCalls());
  }

  @Test
  void eachCallInProgressCosts512BytesBeyondItsPayload() {
    response = () -> Promise.<Bytes>promise().future();
    Bytes payload = Bytes.wrap(new byte[512 * 1024 - 512]);
    List<String> refused = new ArrayList<>();
    for (int id = 1; id <= 257; id++) {
      endpoints.dispatch(
          "a",
          request(id, id <= 256 ? payload : Bytes.EMPTY),
          answer -> refused.add(answer.id() + ": " + answer.number()));
    }
    assertEquals(List.of("257: 429"), refused);
  }

  @Test
  @Slow
  void largeResponsesFailOnce128MebibytesAreUnwritten() {
    FakeSocket blocked = accept("a");
    blocked.congested = true;
    // With 22 bytes of headers each, these responses leave 512 bytes of the limit.
    Bytes large = Bytes.wrap(new byte[512 * 1024 - 24]);
    response = () -> Future.succeededFuture(large);
    for (int id = 1; id <= 256; id++) {
      call(blocked, id);
    }
    assertEquals(0, failureCodeOfResponse(512));
    assertEquals(504, failureCodeOfResponse(513));

    response = () -> Future.succeededFuture(large.slice(0, 512));
    call(blocked, 257);
    assertEquals(0, failureCodeOfResponse(256));
    assertEquals(504, failureCodeOfResponse(257));
    blocked.drain();
    assertEquals(0, failureCodeOfResponse(513));
  }

  private int failureCodeOfResponse(int length) {
    response = () -> Future.succeededFuture(Bytes.wrap(new byte[length]));
    FakeSocket remote = accept("c");
    call(remote, 1);
    return remote.takeCalls().get(0).number();
  }

  private FakeSocket accept(String caller) {
    FakeSocket remote = new FakeSocket(loop, "127.0.0.1");
    GossipMessage hello =
        LinkKind.REQUESTS.hello(LinkHandshake.start(WireOptions.PLAIN, caller, "b"));
    assertTrue(assertDoesNotThrow(() -> calls.takes(remote.socket, hello)));
    remote.take();
    return remote;
  }

  private static void call(FakeSocket remote, long id) {
    remote.sendFrame(request(id, Bytes.EMPTY).encode());
  }

  private static CallMessage request(long id, Bytes payload) {
    return new CallMessage(CallMessage.Type.REQUEST, id, 1_000, "e", payload);
  }
}
