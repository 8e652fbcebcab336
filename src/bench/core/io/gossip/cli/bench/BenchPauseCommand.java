package io.gossip.cli.bench;

import io.gossip.bench.PauseBench;
import io.gossip.cli.common.DurationText;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code bench.sh bench pause}. */
@Command(
    name = "pause",
    description = "Measure how a cluster reacts to a process paused with SIGSTOP.",
    mixinStandardHelpOptions = true)
final class BenchPauseCommand implements Callable<Integer> {
  @Mixin private BenchCommon common;
  @Mixin private BenchSteps steps;

  @Option(
      names = "--pause",
      paramLabel = "TIME",
      defaultValue = "3s",
      converter = DurationText.class,
      description = "Duration of the pause (default: ${DEFAULT-VALUE}).")
  private Duration pause;

  @Override
  public Integer call() throws Exception {
    return common.figures(
        new PauseBench(common.setup(), steps.settle(), pause).run(steps.repeat(10)));
  }
}
