package io.gossip.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.protocol.Wakeup;
import io.gossip.node.HandTimers;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.stats.MonotonicClock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plays the rounds of an event loop, each of which reads one datagram and then runs the timers. */
class DatagramsFirstTest {
  private long millis;
  private long read;

  @ParameterizedTest
  @CsvSource({"200, 1, 200", "1000, 1, 513", "1000, 100, 51"})
  void theTestOfUdpWaitsForALongBacklog(int waiting, long roundMillis, long expected) {
    DatagramsFirst datagrams = DatagramsFirst.patiently(() -> read);
    millis = 50;

    do {
      read = Math.min(read + 1, waiting);
      millis += roundMillis;
    } while (datagrams.postpones(millis, 0));

    assertEquals(expected, read);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a punctual timer does not wait,        0,  100,   1,  1",
    "a late timer does not wait in silence, 50,   0,   1,  0",
    "a late timer waits for the backlog,    50,   9,   1,  9",
    "a flood delays it by 16 rounds,        50, 100,   1, 17",
    "slow rounds delay it by 250 ms,        50, 100, 125,  3"
  })
  void datagramsReadBeforeATimeout(
      String name, long lateMillis, int waiting, long roundMillis, long expected) {
    HandTimers timers = new HandTimers();
    MonotonicClock clock = new MonotonicClock(() -> 0, () -> millis * 1_000_000);
    List<Long> readAtTimeout = new ArrayList<>();
    WakeupQueue queue =
        new WakeupQueue(
            timers.vertx(),
            clock,
            new ProtocolPeriod(LoopbackPeers.socketAndTimer(timers.vertx()), clock, 1_000),
            DatagramsFirst.briefly(() -> read),
            wakeup -> readAtTimeout.add(read),
            lag -> {},
            late -> {});
    queue.add(500, new Wakeup.PingLate(1));

    for (millis = 500 + lateMillis; !timers.set().isEmpty(); millis += roundMillis) {
      read = Math.min(read + 1, waiting);
      timers.fire();
    }

    assertEquals(List.of(expected), readAtTimeout, name);
  }
}
