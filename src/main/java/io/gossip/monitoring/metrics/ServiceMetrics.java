package io.gossip.monitoring.metrics;

import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/**
 * The metrics of keyed services, singletons and jobs, whose labels are names chosen by
 * applications.
 */
@NullMarked
final class ServiceMetrics {
  /** Further names share the label {@link #OTHER}, under which their values are added up. */
  static final int MAX_LABELLED_NAMES = 100;

  private static final String OTHER = "(other)";

  private final Map<Metric, MetricValue> values = new LinkedHashMap<>();

  private ServiceMetrics() {}

  static List<MetricValue> of(JsonObject stats) {
    ServiceMetrics metrics = new ServiceMetrics();
    JsonObject keyed = stats.getJsonObject("keyed", new JsonObject());
    label(
        keyed,
        (name, label) -> {
          metrics.addKeyed(label, keyed.getJsonObject(name).getJsonObject("counters"), true);
          metrics.addKeyed(label, keyed.getJsonObject(name).getJsonObject("gauges"), false);
        });
    JsonObject singletons = stats.getJsonObject("singletons", new JsonObject());
    label(
        singletons,
        (name, label) ->
            metrics.add(
                new Metric("gossip.singleton.running", Map.of("singleton", label)),
                false,
                singletons.getBoolean(name) ? 1 : 0));
    JsonObject jobs = stats.getJsonObject("jobs", new JsonObject());
    // Times cannot be added up, so further jobs are left out.
    jobs.fieldNames().stream()
        .sorted()
        .limit(MAX_LABELLED_NAMES)
        .forEach(name -> metrics.addJob(name, jobs.getJsonObject(name)));
    return List.copyOf(metrics.values.values());
  }

  private static void label(JsonObject byName, BiConsumer<String, String> each) {
    int labelled = 0;
    for (String name : new TreeSet<>(byName.fieldNames())) {
      each.accept(name, labelled++ < MAX_LABELLED_NAMES ? name : OTHER);
    }
  }

  private void addKeyed(String service, JsonObject numbers, boolean counter) {
    for (String key : numbers.fieldNames()) {
      Metric metric = new Metric("gossip.keyed." + key, Map.of("service", service));
      add(metric, counter, numbers.getDouble(key));
    }
  }

  /** The label is not {@code job}, which Prometheus sets itself. */
  private void addJob(String name, JsonObject runs) {
    Map<String, String> labels = Map.of("name", name);
    JsonObject last = runs.getJsonObject("last");
    if (last != null) {
      double seconds = last.getLong("start") / 1_000.0;
      add(new Metric("gossip.job.last.run.timestamp.seconds", labels), false, seconds);
    }
    if (runs.containsKey("next")) {
      double seconds = runs.getLong("next") / 1_000.0;
      add(new Metric("gossip.job.next.run.timestamp.seconds", labels), false, seconds);
    }
  }

  private void add(Metric metric, boolean counter, double value) {
    MetricValue before = values.get(metric);
    values.put(
        metric, new MetricValue(metric, counter, value + (before == null ? 0 : before.value())));
  }
}
