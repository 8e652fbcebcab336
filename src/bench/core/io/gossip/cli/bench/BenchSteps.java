package io.gossip.cli.bench;

import io.gossip.cli.common.DurationText;
import io.gossip.cli.common.Numbers;
import java.time.Duration;
import picocli.CommandLine.Option;

/** For scenarios that do one thing again and again in a settled group. */
final class BenchSteps {
  @Option(
      names = "--repeat",
      paramLabel = "N",
      description = "Number of repetitions, 1 to 1000 (default: 10, or 20 for update and event).")
  private Integer repeat;

  @Option(
      names = "--settle",
      paramLabel = "TIME",
      defaultValue = "20s",
      converter = DurationText.class,
      description =
          "Time to wait between convergence and the first measurement (default: ${DEFAULT-VALUE}).")
  private Duration settle;

  int repeat(int usual) {
    return Numbers.inRange("--repeat", repeat == null ? usual : repeat, 1, 1_000);
  }

  Duration settle() {
    return settle;
  }
}
