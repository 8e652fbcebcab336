package io.gossip.services.keyed;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * A uniform sample of the keys of a server's recent requests (reservoir sampling). Its size does
 * not depend on the number of requests or keys.
 */
final class KeySample {
  /** The size of the sample of each period. The current and the previous period are kept. */
  static final int SIZE = 256;

  static final long PERIOD_MILLIS = 10_000;

  /** A rate over a shorter time would exaggerate the first requests. */
  private static final long MIN_SPAN_MILLIS = 1_000;

  private static final class Period {
    final long start;
    final List<String> keys = new ArrayList<>();
    long requests;

    Period(long start) {
      this.start = start;
    }
  }

  /** It has its own generator, so that sampling does not affect any decision. */
  private final SplittableRandom random = new SplittableRandom(0);

  private Period previous;
  private Period current;

  KeySample(long now) {
    previous = new Period(now);
    current = new Period(now);
  }

  void add(String key) {
    long index = current.requests++ < SIZE ? -1 : random.nextLong(current.requests);
    if (index < 0) {
      current.keys.add(key);
    } else if (index < SIZE) {
      current.keys.set((int) index, key);
    }
  }

  void tick(long now) {
    if (now - current.start >= PERIOD_MILLIS) {
      previous = current;
      current = new Period(now);
    }
  }

  /** The estimated requests per second of each sampled key. They add up to the rate of all keys. */
  Map<String, Double> rates(long now) {
    double seconds = Math.max(MIN_SPAN_MILLIS, now - previous.start) / 1_000.0;
    Map<String, Double> rates = new HashMap<>();
    for (Period period : List.of(previous, current)) {
      for (String key : period.keys) {
        rates.merge(key, period.requests / seconds / period.keys.size(), Double::sum);
      }
    }
    return rates;
  }
}
