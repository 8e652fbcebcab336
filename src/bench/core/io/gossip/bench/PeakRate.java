package io.gossip.bench;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** The most that a group has sent within a second, looked at five times a second. */
final class PeakRate implements AutoCloseable {
  private static final Duration STEP = Duration.ofMillis(200);
  private static final int STEPS = 5;

  private final BenchGroup group;
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final Peak peak = new Peak(STEPS);

  /** The measurement begins now. */
  PeakRate(BenchGroup group) throws Exception {
    this.group = group;
    sample();
    timer.scheduleWithFixedDelay(
        this::sampleIfPossible, STEP.toMillis(), STEP.toMillis(), TimeUnit.MILLISECONDS);
  }

  double bytesPerSecond() {
    return peak.perSecond();
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }

  private void sampleIfPossible() {
    try {
      sample();
    } catch (Exception e) {
      // A peer ended between the question and its answer: the next look is without it.
    }
  }

  private void sample() throws Exception {
    long now = System.nanoTime();
    peak.add(now, group.sent().bytes());
  }
}
