package io.gossip.bench;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Collects the ratios of {@link OverheadRun}, from a new process in each round. */
@Command(
    name = "overhead",
    description = "Measures the cost of the event bus interceptors and of encryption.")
final class OverheadBench extends Comparison {
  @Option(
      names = "--warm-up",
      description = "Longest warm-up in seconds. It ends when the JIT compilers are idle.")
  private int warmUpSeconds = 90;

  OverheadBench() {
    super(3, "gossip");
  }

  @Override
  protected void measure(List<String> selected) {
    run(selected, rounds(), this::measureRatios);
  }

  private void measureRatios(Trial trial) throws IOException {
    List<String> command =
        ChildProcess.java(
            ClusterBench.FLAGS,
            trial.classPath(jar -> false),
            OverheadRun.class,
            List.of(warmUpSeconds));
    try (ChildProcess process = ChildProcess.answering(command, trial.file("nodes.log"))) {
      JsonObject figures = process.answer(ChildProcess.UNLIMITED);
      trial.add(
          "Event bus requests per second, with the manager's interceptors",
          percent(figures, "withInterceptorsPerSecond", "withoutInterceptorsPerSecond"));
      trial.add(
          "Time of a single put, with a cluster key",
          percent(figures, "encryptedPut10MeanMicros", "plainPut10MeanMicros"));
      trial.add(
          "Puts per second, with a cluster key",
          percent(figures, "encryptedPutsPerSecond", "plainPutsPerSecond"));
    }
  }

  private static double percent(JsonObject figures, String with, String without) {
    return Math.rint(100 * figures.getDouble(with) / figures.getDouble(without));
  }
}
