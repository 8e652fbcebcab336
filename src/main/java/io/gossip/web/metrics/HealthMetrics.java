package io.gossip.web.metrics;

import io.gossip.monitoring.health.Finding;
import io.gossip.monitoring.health.Health;
import io.gossip.monitoring.health.Severity;
import io.gossip.monitoring.metrics.Metric;
import io.gossip.monitoring.metrics.MetricValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The health result as gauges. */
final class HealthMetrics {
  private HealthMetrics() {}

  static List<MetricValue> of(Health health) {
    List<MetricValue> values = new ArrayList<>();
    for (Severity status : Severity.values()) {
      Metric metric = new Metric("gossip.cluster.health", Map.of("status", status.text()));
      values.add(new MetricValue(metric, false, status == health.status() ? 1 : 0));
    }
    Map<Metric, Integer> findings = new HashMap<>();
    for (Finding finding : health.findings()) {
      Map<String, String> labels =
          Map.of("code", finding.code(), "severity", finding.severity().text());
      findings.merge(new Metric("gossip.cluster.findings", labels), 1, Integer::sum);
    }
    findings.forEach((metric, count) -> values.add(new MetricValue(metric, false, count)));
    return values;
  }
}
