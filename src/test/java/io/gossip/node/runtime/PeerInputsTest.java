package io.gossip.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Origin;
import io.gossip.core.message.UserMessage;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.node.stats.MonotonicClock;
import io.gossip.node.transport.PeerInputs;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The peer survives any input at any time, and counts the unusual ones. */
class PeerInputsTest {
  private static final Origin THERE = new Origin(MemberAddress.parse("127.0.0.1:7947"), 100);
  private static final UserMessage MESSAGE = new UserMessage(Bytes.ofText("m"));
  private static final long DAY = 86_400_000;

  private final Vertx vertx = Vertx.vertx();
  private long wall = 5 * DAY;
  private final LonePeer lone = new LonePeer(vertx, new MonotonicClock(() -> wall, () -> 0));
  private final PeerInputs inputs = lone.parts.inputs();

  @AfterEach
  void close() throws Exception {
    vertx.close().await(20, TimeUnit.SECONDS);
  }

  private long counted(String name) {
    return lone.parts.counters().get(name);
  }

  @Test
  void beforeTheStartAndAfterTheEndNothingReachesThePeer() {
    inputs.received(THERE, MESSAGE);
    lone.start();
    inputs.received(THERE, MESSAGE);
    inputs.detach();
    inputs.received(THERE, MESSAGE);
    assertEquals(2, counted("drops.not-running"));
  }

  /** Running timeouts do not end sooner. */
  @Test
  void aClockThatIsSetForwardIsFollowed() {
    lone.start();
    lone.peer
        .state()
        .set(lone.parts.clock().now(), "k", Bytes.ofText("1"), 60_000, "", lone.effects);
    wall += DAY;
    inputs.received(THERE, MESSAGE);
    assertEquals(1, counted("clock.set"));
    assertEquals(wall, lone.parts.clock().now());
    assertTrue(lone.peer.state().get(lone.parts.clock().now(), "a", "k") != null);
    inputs.received(THERE, MESSAGE);
    assertEquals(1, counted("clock.set"));
  }

  @Test
  void aPauseOfTheProcessIsCounted() {
    lone.start();
    inputs.lagged(10_000);
    assertEquals(1, counted("lags"));
  }

  @Test
  void errorsAreCountedBySource() {
    lone.start();
    inputs.received(THERE, null);
    inputs.received(THERE, MESSAGE);
    assertEquals(1, counted("errors.received"));
  }
}
