package io.gossip.node.stats;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/** How often durations fell below each of some bounds. Not thread-safe. */
public final class Histogram {
  private final double[] bounds;
  private final long[] counts;
  private long count;
  private double sum;

  /**
   * @param bounds in milliseconds, rising; what is longer than the last is counted all the same
   */
  Histogram(double... bounds) {
    this.bounds = bounds.clone();
    this.counts = new long[bounds.length];
  }

  /** For round trips and disk writes: from a quarter of a millisecond to ten seconds. */
  public static Histogram ofLatencies() {
    return new Histogram(
        0.25, 0.5, 1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000);
  }

  public void add(double millis) {
    count++;
    sum += millis;
    for (int i = 0; i < bounds.length; i++) {
      if (millis <= bounds[i]) {
        counts[i]++;
        return;
      }
    }
  }

  /** As {@code schema/stats.json} has it: cumulative. */
  public JsonObject toJson() {
    JsonArray buckets = new JsonArray();
    long below = 0;
    for (int i = 0; i < bounds.length; i++) {
      below += counts[i];
      buckets.add(new JsonObject().put("le", bounds[i]).put("count", below));
    }
    return new JsonObject().put("count", count).put("sum", sum).put("buckets", buckets);
  }
}
