package io.gossip.bench;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The file in which a benchmark saves its samples: one {@link Series} per line, with its system and
 * name. Lines are appended at once, so that an aborted run keeps its results.
 */
public final class Samples {
  /** The sample of something that did not happen in time. It counts as the slowest. */
  public static final double TIMEOUT = Double.POSITIVE_INFINITY;

  /** The variable in which {@code src/bench/bench.sh} names the directory of the results. */
  static final String DIRECTORY_VARIABLE = "BENCH_RESULTS";

  private final Path file;

  Samples(Path directory) {
    file = directory.resolve("samples.jsonl");
  }

  /** Saves a figure that a test has measured, if the benchmark script runs that test. */
  public static void report(String system, String name, double sample) {
    String directory = System.getenv(DIRECTORY_VARIABLE);
    if (directory != null) {
      new Samples(Path.of(directory)).add(system, name, sample);
    }
  }

  void add(String system, String name, double sample) {
    Series series = new Series();
    if (sample == TIMEOUT) {
      series.miss();
    } else {
      series.add(sample);
    }
    addAll(system, name, series.toJson());
  }

  void addAll(String system, String name, JsonObject series) {
    String line = JsonObject.of("system", system, "name", name).mergeIn(series).encode() + "\n";
    try {
      Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Pools the samples of all rounds, by name and then by system. */
  Map<String, Map<String, Series>> read() throws IOException {
    Map<String, Map<String, Series>> all = new LinkedHashMap<>();
    for (String line : Files.readAllLines(file)) {
      JsonObject saved = new JsonObject(line);
      all.computeIfAbsent(saved.getString("name"), first -> new LinkedHashMap<>())
          .computeIfAbsent(saved.getString("system"), first -> new Series())
          .addAll(saved);
    }
    return all;
  }
}
