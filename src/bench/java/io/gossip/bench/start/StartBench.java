package io.gossip.bench.start;

import io.gossip.bench.ChildProcess;
import io.gossip.bench.Comparison;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the CPU time that the three verticles add to the start of an application. */
@Command(
    name = "src/bench/bench-start.sh",
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
    description = "Measures the CPU time that the three verticles add to a start.")
public final class StartBench implements Callable<Integer> {
  private static final String BASELINE = "baseline";
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @Option(names = "--out", hidden = true, required = true)
  private Path out;

  @Option(names = "--rounds", description = "Rounds; each starts with another system.")
  private int rounds = 7;

  @Option(names = "--baseline", description = "Another gossip.jar to compare with.")
  private Path baseline;

  public static void main(String[] args) {
    System.exit(new CommandLine(new StartBench()).execute(args));
  }

  @Override
  public Integer call() throws IOException {
    List<String> systems = new ArrayList<>(List.of("gossip"));
    if (baseline != null) {
      systems.add(BASELINE);
    }
    Comparison comparison = new Comparison(systems, out, List.of());
    comparison.run(systems, rounds, this::measure);
    return comparison.finish();
  }

  private void measure(Comparison.Trial trial) throws IOException {
    JsonObject first = start(trial);
    trial.add("JVM and Vert.x alone, ms", first.getDouble("vertx"));
    trial.add("Added to a first start, ms", first.getDouble("all"));
    trial.add("Of that, the store, ms", first.getDouble("store"));
    trial.add("Added with an existing database, ms", start(trial).getDouble("all"));
  }

  private JsonObject start(Comparison.Trial trial) throws IOException {
    List<String> words =
        ChildProcess.java(List.of(), StartedApplication.class, List.of(trial.file("gossip.db")));
    // Vert.x would load the service providers of the other products on the class path.
    String[] entries = System.getProperty("java.class.path").split(File.pathSeparator, 3);
    String jar = trial.system.equals(BASELINE) ? baseline.toString() : entries[0];

    words.set(words.indexOf("-cp") + 1, jar + File.pathSeparator + entries[1]);
    try (ChildProcess worker = ChildProcess.answering(words, trial.file("start.log"))) {
      return worker.answer(PATIENCE);
    }
  }
}
