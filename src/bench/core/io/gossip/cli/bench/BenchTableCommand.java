package io.gossip.cli.bench;

import io.gossip.cli.common.JsonFile;
import io.gossip.cli.common.TextRows;
import io.gossip.cli.common.WrongUsage;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code bench.sh bench table}: what scenarios have written, for people. */
@Command(
    name = "table",
    description = "Print saved benchmark results as a table.",
    mixinStandardHelpOptions = true)
final class BenchTableCommand implements Callable<Integer> {
  @Spec private CommandSpec command;

  @Parameters(
      paramLabel = "FILE",
      arity = "1..*",
      description = "JSON files produced by other bench commands.")
  private List<Path> files;

  @Override
  public Integer call() {
    TextRows rows = new TextRows().add("run", "field", "median", "min", "max", "missed", "values");
    files.forEach(file -> addAll(file, rows));
    command.commandLine().getOut().println(rows.text());
    command.commandLine().getOut().flush();
    return 0;
  }

  private static void addAll(Path file, TextRows rows) {
    String run = file.getFileName().toString().replaceAll("\\.json$", "");
    JsonObject document = JsonFile.object("FILE", file);
    Map<String, JsonObject> series = new LinkedHashMap<>();
    Map<String, Number> numbers = new LinkedHashMap<>();
    collect("", document, series, numbers);
    if (!document.containsKey("scenario") && series.isEmpty()) {
      throw new WrongUsage("FILE: " + file + " does not contain benchmark results");
    }
    series.forEach(
        (name, figures) ->
            rows.add(
                run,
                name,
                figure(figures, "median"),
                figure(figures, "min"),
                figure(figures, "max"),
                figure(figures, "missed"),
                String.valueOf(figures.getJsonArray("values").size())));
    if (series.isEmpty()) { // it was measured once
      numbers.forEach((name, value) -> rows.add(run, name, value.toString(), "-", "-", "-", "1"));
    }
  }

  /** Finds figures at any depth; those of several in a list are told apart by their names. */
  private static void collect(
      String before, JsonObject from, Map<String, JsonObject> series, Map<String, Number> numbers) {
    for (Map.Entry<String, Object> field : from) {
      String name = before + field.getKey();
      if (field.getValue() instanceof Number number) {
        numbers.put(name, number);
      } else if (field.getValue() instanceof JsonObject inner) {
        if (inner.containsKey("values")) {
          series.put(name, inner);
        } else {
          collect(name + ".", inner, series, numbers);
        }
      } else if (field.getValue() instanceof JsonArray list) {
        for (Object each : list) {
          if (each instanceof JsonObject inner) {
            collect(before + inner.getString("manager", name) + ".", inner, series, numbers);
          }
        }
      }
    }
  }

  private static String figure(JsonObject series, String name) {
    return series.getValue(name) == null ? "-" : series.getValue(name).toString();
  }
}
