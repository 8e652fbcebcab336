package io.gossip.services.keyed;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** The values of an endpoint's counters. */
final class Counts {
  private final Map<KeyedCounter, long[]> values = new EnumMap<>(KeyedCounter.class);

  void add(KeyedCounter counter) {
    cell(counter)[0]++;
  }

  Map<String, Long> byName() {
    Map<String, Long> all = new LinkedHashMap<>();
    for (KeyedCounter counter : KeyedCounter.values()) {
      all.put(counter.name().toLowerCase(Locale.ROOT), cell(counter)[0]);
    }
    return all;
  }

  private long[] cell(KeyedCounter counter) {
    return values.computeIfAbsent(counter, any -> new long[1]);
  }
}
