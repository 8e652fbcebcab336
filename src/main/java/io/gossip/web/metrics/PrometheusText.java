package io.gossip.web.metrics;

import io.gossip.monitoring.metrics.MetricValue;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tag;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The statistics of a peer as Prometheus reads them. Each text comes from a registry of its own, so
 * that nothing of a peer that is gone lingers in it.
 */
final class PrometheusText {
  static final String TYPE = "text/plain; version=0.0.4; charset=utf-8";

  private PrometheusText() {}

  /** The text of a peer that answers. */
  static String of(JsonObject stats, List<MetricValue> health, ActionCounts counts) {
    List<MetricValue> values = new ArrayList<>(MetricValue.of(stats));
    values.addAll(health);
    return text(values, Histograms.of(stats), counts);
  }

  /** The text of a peer that does not: there is nothing to say but this. */
  static String down(ActionCounts counts) {
    return text(List.of(MetricValue.up(false)), List.of(), counts);
  }

  static String text(
      List<MetricValue> values, List<HistogramSnapshot> histograms, ActionCounts counts) {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    for (MetricValue value : values) {
      String name = value.metric().name();
      if (value.counter()) {
        // A FunctionCounter holds its value weakly, and would read 0 after a garbage collection.
        Counter.builder(name)
            .description(value.metric().help())
            .tags(tags(value))
            .register(registry)
            .increment(value.value());
      } else {
        Gauge.builder(name, value, MetricValue::value)
            .strongReference(true)
            .description(value.metric().help())
            .tags(tags(value))
            .register(registry);
      }
    }
    for (HistogramSnapshot histogram : histograms) {
      Collector collector = () -> histogram;
      registry.getPrometheusRegistry().register(collector);
    }
    count(registry, "gossip.logins", "HTTP login attempts", counts.logins());
    count(
        registry,
        "gossip.actions",
        "HTTP actions, including requests to read the keys",
        counts.actions());
    return registry.scrape();
  }

  private static void count(
      PrometheusMeterRegistry registry, String name, String help, Map<String, Long> byOutcome) {
    byOutcome.forEach(
        (outcome, count) ->
            Counter.builder(name)
                .description(help)
                .tag("outcome", outcome)
                .register(registry)
                .increment(count.doubleValue()));
  }

  private static List<Tag> tags(MetricValue value) {
    return value.metric().labels().entrySet().stream()
        .map(label -> Tag.of(label.getKey(), label.getValue()))
        .toList();
  }
}
