package io.gossip.monitoring.metrics;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The metrics of this member's calls, and of the problems that any member reports. */
@NullMarked
final class CallMetrics {
  private CallMetrics() {}

  static List<MetricValue> of(JsonObject stats) {
    List<MetricValue> values = new ArrayList<>();
    for (JsonObject series : objects(stats, "calls")) {
      Map<String, String> labels =
          Map.of("kind", series.getString("kind"), "subject", series.getString("subject"));
      values.add(counter("gossip.calls", labels, series.getDouble("calls")));
      values.add(counter("gossip.calls.failed", labels, series.getDouble("failed")));
      values.add(counter("gossip.calls.seconds", labels, series.getDouble("millis") / 1e3));
    }
    for (JsonObject problem : objects(stats, "reports")) {
      Map<String, String> labels =
          Map.of(
              "code", problem.getString("code"),
              "subject", problem.getString("subject"),
              "severity", problem.getBoolean("critical") ? "critical" : "warning");
      values.add(new MetricValue(new Metric("gossip.reports", labels), false, 1));
    }
    return values;
  }

  private static MetricValue counter(String name, Map<String, String> labels, double value) {
    return new MetricValue(new Metric(name, labels), true, value);
  }

  private static List<JsonObject> objects(JsonObject stats, String field) {
    return stats.getJsonArray(field, new JsonArray()).stream().map(JsonObject.class::cast).toList();
  }
}
