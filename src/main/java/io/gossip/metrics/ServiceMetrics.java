package io.gossip.metrics;

import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/** The metrics of keyed services and singletons, whose labels are names chosen by applications. */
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

  private void add(Metric metric, boolean counter, double value) {
    MetricValue before = values.get(metric);
    values.put(
        metric, new MetricValue(metric, counter, value + (before == null ? 0 : before.value())));
  }
}
