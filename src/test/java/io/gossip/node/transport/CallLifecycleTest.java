package io.gossip.node.transport;

import static io.gossip.node.transport.FakeLoop.fake;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.assembly.MemberCalls;
import io.gossip.bus.NotDeliveredException;
import io.gossip.core.wire.WireOptions;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.node.stats.Counters;
import io.gossip.node.stats.Faults;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The endpoints, deadlines and counters of the calls of one peer. */
class CallLifecycleTest {
  private static final long HOUR = 3_600_000;

  private final FakeLoop loop = new FakeLoop();
  private final Counters counters = new Counters();
  private final PeerCalls calls = new PeerCalls();
  private final MemberCalls.Endpoint silent =
      (from, payload, timeout) -> Promise.<Bytes>promise().future();

  @BeforeEach
  void startWithASilentEndpoint() {
    start(loop.context);
    calls.serve("silent", silent);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 256})
  void anEmptyOrOverlongEndpointNameIsRejected(int length) {
    String name = "e".repeat(length);
    assertThrows(IllegalArgumentException.class, () -> calls.serve(name, silent));
    assertThrows(IllegalArgumentException.class, () -> calls.call("a", name, Bytes.EMPTY, HOUR));
    assertThrows(
        IllegalArgumentException.class, () -> calls.relay("b", "c", name, Bytes.EMPTY, HOUR));
  }

  @Test
  void anEndpointIsExclusiveUntilItIsRemoved() {
    String name = "e".repeat(255);
    Runnable remove = calls.serve(name, silent);
    assertThrows(IllegalStateException.class, () -> calls.serve(name, silent));
    remove.run();
    assertEquals("the member has no endpoint " + name, call("a", name, HOUR).cause().getMessage());
    assertEquals(1, counters.get("requests.out"));
    assertEquals(1, counters.get("requests.not-delivered"));
  }

  @Test
  void oneTimerFollowsTheEarliestDeadline() {
    call("a", "silent", 2 * HOUR);
    Future<Bytes> first = call("a", "silent", HOUR);
    call("a", "silent", 3 * HOUR);
    for (int round = 0; round < 2; round++) {
      assertEquals(1, loop.timers.set().size());
      // Deadlines use the real clock, so this timer fires early.
      assertThat(loop.timers.set().get(0)).isBetween(HOUR / 2, HOUR);
      loop.tick(1);
    }
    assertFalse(first.isComplete());
  }

  @Test
  void closingEndsLocalRemoteAndScheduledCalls() {
    Future<Bytes> local = call("a", "silent", HOUR);
    call("b", "silent", HOUR);
    FakeSocket remote = loop.openLink();
    Future<Bytes> scheduled = calls.call("a", "silent", Bytes.EMPTY, HOUR);
    calls.close();
    loop.runTasks();
    assertEquals("this peer has stopped; the outcome is unknown", local.cause().getMessage());
    assertEquals("this peer has stopped", scheduled.cause().getMessage());
    assertEquals(2, counters.get("requests.failed"));
    assertTrue(remote.closed);
    assertEquals(List.of(), loop.timers.set());
  }

  @Test
  void aCallAfterTheEventLoopHasStoppedIsNotDelivered() {
    start(
        fake(
            Context.class,
            (method, arguments) -> {
              if (method.equals("owner")) {
                return loop.vertx;
              }
              throw new RejectedExecutionException();
            }));
    assertEquals(
        503,
        assertInstanceOf(NotDeliveredException.class, call("a", "silent", HOUR).cause())
            .failureCode());
  }

  @Test
  void atMost100000CallsArePending() {
    for (int i = 0; i < 100_000; i++) {
      assertFalse(calls.call("a", "silent", Bytes.EMPTY, HOUR).isComplete());
    }
    Throwable failure = calls.call("a", "silent", Bytes.EMPTY, HOUR).cause();
    assertEquals(429, assertInstanceOf(NotDeliveredException.class, failure).failureCode());
  }

  private void start(Context context) {
    calls.start(
        context,
        "a",
        WireOptions.PLAIN,
        counters,
        new Faults(counters),
        member -> MemberAddress.parse("127.0.0.1:7947"),
        3_000);
  }

  private Future<Bytes> call(String member, String endpoint, long timeoutMillis) {
    Future<Bytes> response = calls.call(member, endpoint, Bytes.EMPTY, timeoutMillis);
    loop.runTasks();
    return response;
  }
}
