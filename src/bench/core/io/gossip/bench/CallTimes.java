package io.gossip.bench;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/** The times of one kind of call, collected over several turns. */
@NullMarked
final class CallTimes {
  private final String name;
  private final List<long[]> callNanos = new ArrayList<>();
  private long elapsedNanos;
  private long cpuMillis;

  CallTimes(String name) {
    this.name = name;
  }

  /** Adds a turn: the time of each call, its duration, and the CPU time of all processes. */
  void add(long[] turnCallNanos, long turnNanos, long turnCpuMillis) {
    callNanos.add(turnCallNanos);
    elapsedNanos += turnNanos;
    cpuMillis += turnCpuMillis;
  }

  /** Adds the results to the figures, and returns a summary. */
  String addTo(JsonObject figures) {
    long[] sorted = callNanos.stream().flatMapToLong(LongStream::of).sorted().toArray();
    double perSecond = sorted.length * 1e9 / elapsedNanos;
    double meanMicros = LongStream.of(sorted).average().orElseThrow() / 1e3;
    double medianMicros = sorted[sorted.length / 2] / 1e3;
    double cpuMicros = cpuMillis * 1e3 / sorted.length;
    figures
        .put(name + "PerSecond", perSecond)
        .put(name + "MeanMicros", meanMicros)
        .put(name + "MedianMicros", medianMicros)
        .put(name + "P99Micros", sorted[(int) (sorted.length * 0.99)] / 1e3)
        .put(name + "CpuMicros", cpuMicros);
    return String.format(
        Locale.ROOT,
        "%s: %,.0f calls/s, mean %,.0f us, median %,.0f us, CPU %,.0f us per call",
        name,
        perSecond,
        meanMicros,
        medianMicros,
        cpuMicros);
  }
}
