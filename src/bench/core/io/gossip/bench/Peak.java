package io.gossip.bench;

import java.util.ArrayDeque;
import java.util.Deque;

/** The highest rate of a counter, per second, over a sliding window of samples. Thread-safe. */
final class Peak {
  private record Sample(long nanos, long count) {}

  private final int steps;
  private final Deque<Sample> last = new ArrayDeque<>();
  private double peak;

  Peak(int steps) {
    this.steps = steps;
  }

  synchronized void add(long nanos, long count) {
    last.add(new Sample(nanos, count));
    if (last.size() > steps + 1) {
      last.remove();
    }
    if (last.size() > steps) {
      Sample then = last.element();
      peak = Math.max(peak, (count - then.count) * 1e9 / (nanos - then.nanos));
    }
  }

  synchronized double perSecond() {
    return peak;
  }
}
