package io.gossip.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.protocol.Wakeup;
import io.gossip.node.HandTimers;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.stats.MonotonicClock;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class WakeupQueueTest {
  private final Vertx vertx = Vertx.vertx();
  private final MonotonicClock clock = new MonotonicClock();
  private final ProtocolPeriod period =
      new ProtocolPeriod(LoopbackPeers.socketAndTimer(vertx), clock, 1_000);
  private final List<Long> woken = new ArrayList<>();
  private final List<Long> at = new ArrayList<>();
  private final List<Long> lags = new ArrayList<>();

  @AfterEach
  void close() throws Exception {
    vertx.close().await(10, TimeUnit.SECONDS);
  }

  @Test
  void wakeupsComeInTheOrderOfTheirTimeAndNeverEarly() throws Exception {
    long started = clock.now();
    run(3, queue -> List.of(60L, 20L, 40L).forEach(ms -> queue.add(ms, new Wakeup.PingLate(ms))));
    assertEquals(List.of(20L, 40L, 60L), woken);
    for (int i = 0; i < 3; i++) {
      assertTrue(at.get(i) >= started + woken.get(i), woken + " at " + at + " from " + started);
    }
  }

  @Test
  void wakeupsOfOneMomentComeInTheOrderTheyWereAskedFor() throws Exception {
    run(
        50,
        queue -> {
          for (long i = 0; i < 50; i++) {
            queue.add(0, new Wakeup.PingLate(i));
          }
        });
    for (int i = 0; i < 50; i++) {
      assertEquals(i, woken.get(i));
    }
  }

  @Test
  void anEarlierWakeupIsNotHeldUpByALaterOne() throws Exception {
    run(
        1,
        queue -> {
          queue.add(Long.MAX_VALUE, new Wakeup.PingLate(1));
          queue.add(3_600_000, new Wakeup.PingLate(2));
          queue.add(10, new Wakeup.PingLate(3));
        });
    assertEquals(List.of(3L), woken);
  }

  @Test
  void aLoopThatStoodStillTellsHowLateItsTimersAre() throws Exception {
    run(
        2,
        queue -> {
          queue.add(10, new Wakeup.PingLate(1));
          queue.add(20, new Wakeup.PingLate(2));
          standStill(250);
        });
    assertEquals(1, lags.size(), lags.toString());
    assertTrue(lags.get(0) >= 200, lags.toString());
  }

  /** Holds the event loop, as a pause does. */
  private static void standStill(long millis) {
    try {
      assertFalse(new CountDownLatch(1).await(millis, TimeUnit.MILLISECONDS));
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void aClosedQueueWakesNobody() throws Exception {
    Promise<Void> later = Promise.promise();
    vertx.runOnContext(
        now -> {
          WakeupQueue queue =
              new WakeupQueue(
                  vertx,
                  clock,
                  period,
                  DatagramsFirst.briefly(() -> 0),
                  wakeup -> woken.add(1L),
                  lag -> {},
                  late -> {});
          queue.add(5, new Wakeup.ProbeDue());
          queue.add(5, new Wakeup.PingLate(1));
          queue.close();
          queue.add(5, new Wakeup.ProbeDue());
          queue.add(5, new Wakeup.PingLate(1));
          vertx.setTimer(50, over -> later.complete());
        });
    later.future().await(5, TimeUnit.SECONDS);
    assertEquals(List.of(), woken);
  }

  /** One timer is enough, and by how late it is the peer knows whether to trust its own. */
  @Test
  void theNextWakeupHasTheOnlyTimerAndItsDelayIsTold() {
    AtomicLong millis = new AtomicLong();
    HandTimers timers = new HandTimers();
    List<Long> late = new ArrayList<>();
    WakeupQueue queue =
        new WakeupQueue(
            timers.vertx(),
            new MonotonicClock(() -> 0, () -> TimeUnit.MILLISECONDS.toNanos(millis.get())),
            period,
            DatagramsFirst.briefly(() -> 0),
            wakeup -> woken.add(((Wakeup.PingLate) wakeup).seqNo()),
            lags::add,
            late::add);
    for (long due : List.of(100L, 50L, 200L, 400L)) {
      queue.add(due, new Wakeup.PingLate(due));
    }
    assertEquals(List.of(50L), timers.set());
    assertEquals(4, queue.size());
    millis.set(50);
    timers.fire();
    assertEquals(List.of(50L), woken);
    assertEquals(List.of(50L), timers.set(), "until 100");
    millis.set(199);
    timers.fire();
    assertEquals(List.of(50L, 100L), woken);
    assertEquals(List.of(), lags, "99 ms tell nothing");
    millis.set(300);
    timers.fire();
    assertEquals(List.of(50L, 100L, 200L), woken);
    assertEquals(List.of(100L), lags);
    assertEquals(List.of(0L, 99L, 100L), late);
    queue.close();
    assertEquals(0, queue.size());
    assertEquals(List.of(), timers.set());
  }

  @Test
  void anAnsweredProbeLeavesOnlyOtherAndOverdueDeadlines() {
    AtomicLong millis = new AtomicLong();
    HandTimers timers = new HandTimers();
    List<Wakeup> fired = new ArrayList<>();
    WakeupQueue queue =
        new WakeupQueue(
            timers.vertx(),
            new MonotonicClock(() -> 0, () -> TimeUnit.MILLISECONDS.toNanos(millis.get())),
            period,
            DatagramsFirst.briefly(() -> 0),
            fired::add,
            lags::add,
            late -> {});
    queue.add(5_000, new Wakeup.ReapDue());
    queue.add(20, new Wakeup.PingLate(1));
    queue.add(1_000, new Wakeup.ProbeOver(1));
    queue.probeAnswered();
    assertEquals(List.of(5_000L), timers.set());

    queue.add(20, new Wakeup.PingLate(2));
    queue.add(1_000, new Wakeup.ProbeOver(2));
    millis.set(620);
    queue.probeAnswered();
    timers.fire();
    assertEquals(List.of(600L), lags, "the ack was read first after a pause");
    assertEquals(List.of(new Wakeup.PingLate(2)), fired);
    assertEquals(List.of(4_380L), timers.set());
  }

  private void run(int expected, Consumer<WakeupQueue> body) throws Exception {
    Promise<Void> done = Promise.promise();
    vertx.runOnContext(
        now ->
            body.accept(
                new WakeupQueue(
                    vertx,
                    clock,
                    period,
                    DatagramsFirst.briefly(() -> 0),
                    wakeup -> {
                      woken.add(((Wakeup.PingLate) wakeup).seqNo());
                      at.add(clock.now());
                      if (woken.size() == expected) {
                        done.complete();
                      }
                    },
                    lags::add,
                    late -> {})));
    done.future().await(5, TimeUnit.SECONDS);
  }
}
