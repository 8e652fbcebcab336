package io.gossip.cli.bench;

import io.gossip.bench.UpdateBench;
import io.gossip.cli.common.DurationText;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code bench.sh bench update}. */
@Command(
    name = "update",
    description = "Measure how long a metadata change takes to reach all members.",
    mixinStandardHelpOptions = true)
final class BenchUpdateCommand implements Callable<Integer> {
  @Mixin private BenchCommon common;
  @Mixin private BenchSteps steps;

  @Option(
      names = "--every",
      paramLabel = "TIME",
      defaultValue = "4s",
      converter = DurationText.class,
      description = "Interval between changes (default: ${DEFAULT-VALUE}).")
  private Duration every;

  @Override
  public Integer call() throws Exception {
    return common.figures(
        new UpdateBench(common.setup(), steps.settle(), every).run(steps.repeat(20)));
  }
}
