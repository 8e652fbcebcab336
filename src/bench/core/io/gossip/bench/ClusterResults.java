package io.gossip.bench;

import io.gossip.isolation.JsonFormat;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The figures of {@code bench cluster} by manager, optionally accumulated in a file. */
@NullMarked
final class ClusterResults {
  private final @Nullable Path file;
  private final Map<String, BenchReport> reports = new LinkedHashMap<>();
  private final JsonObject head = new JsonObject().put("scenario", "cluster");

  /**
   * Starts with the results that the file has.
   *
   * @throws IllegalArgumentException if it contains something else
   */
  ClusterResults(@Nullable Path file) throws IOException {
    this.file = file;
    if (file != null && Files.exists(file)) {
      for (Object manager : managers(file)) {
        restore((JsonObject) manager);
      }
    }
  }

  private static JsonArray managers(Path file) throws IOException {
    String rule = "--append must name a file with results of bench cluster, was " + file;
    try {
      JsonObject saved = JsonFormat.object(Files.readString(file));
      if ("cluster".equals(saved.getValue("scenario"))
          && saved.getValue("managers") instanceof JsonArray managers) {
        return managers;
      }
    } catch (DecodeException e) {
      throw new IllegalArgumentException(rule, e);
    }
    throw new IllegalArgumentException(rule);
  }

  private void restore(JsonObject saved) {
    BenchReport report = report(saved.getString("manager")).with("plan", saved.getValue("plan"));
    for (Map.Entry<String, Object> field : saved) {
      if (field.getValue() instanceof JsonObject series && series.containsKey("values")) {
        report.field(field.getKey()).addAll(series);
      }
    }
  }

  private BenchReport report(String manager) {
    return reports.computeIfAbsent(
        manager, name -> new BenchReport("cluster", ClusterBench.NODES).with("manager", name));
  }

  /** Adds the figures of one run. */
  void add(String manager, ClusterPlan plan, JsonObject figures) throws IOException {
    head.put("plan", plan.toJson());
    BenchReport report = report(manager).with("plan", plan.toJson());
    for (Map.Entry<String, Object> figure : figures) {
      report.field(figure.getKey()).add(((Number) figure.getValue()).doubleValue());
    }
    if (file != null) {
      Files.writeString(file, JsonFormat.indented(toJson()));
    }
  }

  JsonObject toJson() {
    return head.copy()
        .put(
            "managers", new JsonArray(reports.values().stream().map(BenchReport::toJson).toList()));
  }
}
