package io.gossip.cli.bench;

import io.gossip.bench.StormBench;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code bench.sh bench storm}. */
@Command(
    name = "storm",
    description = "Measure recovery after a third of the peers are killed and restarted at once.",
    mixinStandardHelpOptions = true)
final class BenchStormCommand implements Callable<Integer> {
  @Mixin private BenchCommon common;
  @Mixin private BenchSteps steps;

  @Override
  public Integer call() throws Exception {
    return common.figures(new StormBench(common.setup(), steps.settle()).run(steps.repeat(10)));
  }
}
