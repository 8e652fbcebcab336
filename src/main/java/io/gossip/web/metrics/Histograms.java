package io.gossip.web.metrics;

import io.gossip.monitoring.metrics.Metric;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;

/**
 * Converts the histograms of {@code gossip.stats} to the Prometheus client's model, in seconds.
 * Micrometer has no meter for values that are already counted in buckets.
 */
final class Histograms {
  private static final double MILLIS = 1_000;

  private Histograms() {}

  static List<HistogramSnapshot> of(JsonObject stats) {
    JsonObject all = stats.getJsonObject("histograms", new JsonObject());
    return all.fieldNames().stream().map(key -> snapshot(key, all.getJsonObject(key))).toList();
  }

  private static HistogramSnapshot snapshot(String key, JsonObject histogram) {
    return HistogramSnapshot.builder()
        .name("gossip_" + key.replaceAll("[.-]", "_") + "_seconds")
        .help(new Metric("gossip." + key, Map.of()).help())
        .dataPoint(
            HistogramDataPointSnapshot.builder()
                .classicHistogramBuckets(buckets(histogram))
                .sum(histogram.getDouble("sum") / MILLIS)
                .build())
        .build();
  }

  /** The statistics hold cumulative counts; the client expects a count per bucket. */
  private static ClassicHistogramBuckets buckets(JsonObject histogram) {
    ClassicHistogramBuckets.Builder buckets = ClassicHistogramBuckets.builder();
    long below = 0;
    for (Object each : histogram.getJsonArray("buckets")) {
      JsonObject bucket = (JsonObject) each;
      long count = bucket.getLong("count");
      buckets.bucket(bucket.getDouble("le") / MILLIS, count - below);
      below = count;
    }
    return buckets.bucket(Double.POSITIVE_INFINITY, histogram.getLong("count") - below).build();
  }
}
