package io.gossip.cli.bench;

import io.gossip.bench.EventBench;
import io.gossip.cli.common.DurationText;
import io.gossip.cli.common.WrongUsage;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code bench.sh bench event}. */
@Command(
    name = "event",
    description = "Measure the propagation time and traffic of a 64-byte broadcast.",
    mixinStandardHelpOptions = true)
final class BenchEventCommand implements Callable<Integer> {
  @Mixin private BenchCommon common;
  @Mixin private BenchSteps steps;

  @Option(
      names = "--every",
      paramLabel = "TIME",
      defaultValue = "4s",
      converter = DurationText.class,
      description = "Interval between broadcasts (default: ${DEFAULT-VALUE}).")
  private Duration every;

  @Option(
      names = "--idle",
      paramLabel = "TIME",
      defaultValue = "60s",
      converter = DurationText.class,
      description = {
        "Time spent measuring idle traffic, which is subtracted from the result",
        "(default: ${DEFAULT-VALUE})."
      })
  private Duration idle;

  @Override
  public Integer call() throws Exception {
    if (idle.toMillis() < 1_000) {
      throw new WrongUsage("--idle must be at least 1s, was " + idle.toMillis() + "ms");
    }
    return common.figures(
        new EventBench(common.setup(), steps.settle(), idle, every).run(steps.repeat(20)));
  }
}
