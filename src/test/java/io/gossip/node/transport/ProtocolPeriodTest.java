package io.gossip.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.protocol.Wakeup;
import io.gossip.node.HandTimers;
import io.gossip.node.stats.MonotonicClock;
import io.vertx.core.Future;
import io.vertx.core.datagram.DatagramSocket;
import io.vertx.core.datagram.DatagramSocketOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The periodic timer together with the deadline timer, on a manual clock. */
class ProtocolPeriodTest {
  private final List<String> log = new ArrayList<>();
  private final List<String> timerCalls = new ArrayList<>();
  private final HandTimers deadlines = new HandTimers();
  private long millis;
  private long pauseWhileStarting;
  private Runnable tick;
  private final MonotonicClock clock =
      new MonotonicClock(() -> 0, () -> TimeUnit.MILLISECONDS.toNanos(millis));
  private final WakeupQueue queue =
      new WakeupQueue(
          deadlines.vertx(),
          clock,
          new ProtocolPeriod(new ManualTimer(), clock, 1_000),
          DatagramsFirst.briefly(() -> 0),
          wakeup -> log.add(wakeup.getClass().getSimpleName() + " at " + millis),
          lag -> log.add("lag " + lag),
          late -> {});

  @Test
  void onePeriodicTimerServesEveryPeriod() {
    queue.add(300, new Wakeup.ProbeDue());
    tickAt(300);
    queue.add(1_000, new Wakeup.ProbeDue());
    tickAt(1_300);
    assertEquals(List.of(), deadlines.set());
    queue.close();
    tickAt(2_300);
    assertEquals(List.of("ProbeDue at 300", "ProbeDue at 1300"), log);
    assertEquals(List.of("after 300 every 1000", "cancel"), timerCalls);
  }

  @Test
  void missedTicksStartOnePeriodAndReportThePauseOnce() {
    queue.add(300, new Wakeup.ProbeDue());
    queue.add(800, new Wakeup.PingLate(1));
    tickAt(3_000, 3_000, 3_001);
    deadlines.fire();
    tickAt(3_300);
    assertEquals(
        List.of("lag 2700", "ProbeDue at 3000", "PingLate at 3001", "ProbeDue at 3300"), log);
  }

  @Test
  void aDeadlineThatFiresFirstReportsTheWholePause() {
    queue.add(300, new Wakeup.ProbeDue());
    queue.add(800, new Wakeup.PingLate(1));
    millis = 850;
    deadlines.fire();
    tickAt(850);
    assertEquals(List.of("lag 550", "PingLate at 850", "ProbeDue at 850"), log);
  }

  @Test
  void aPauseWhileTheTimerStartsDoesNotHideLaterPauses() {
    pauseWhileStarting = 200;
    queue.add(300, new Wakeup.ProbeDue());
    tickAt(300, 1_450);
    assertEquals(List.of("ProbeDue at 300", "lag 150", "ProbeDue at 1450"), log);
  }

  private void tickAt(long... times) {
    for (long time : times) {
      millis = time;
      tick.run();
    }
  }

  private final class ManualTimer implements NodeResources {
    @Override
    public void startTimer(long delayMillis, long periodMillis, Runnable action) {
      timerCalls.add("after " + delayMillis + " every " + periodMillis);
      tick = action;
      millis += pauseWhileStarting;
    }

    @Override
    public void cancelTimer() {
      timerCalls.add("cancel");
    }

    @Override
    public DatagramSocket openSocket(DatagramSocketOptions options) {
      throw new AssertionError("timers need no socket");
    }

    @Override
    public Future<Void> closeSocket() {
      throw new AssertionError("timers need no socket");
    }
  }
}
