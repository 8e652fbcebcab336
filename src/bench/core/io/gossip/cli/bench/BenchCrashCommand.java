package io.gossip.cli.bench;

import io.gossip.bench.BenchSetup;
import io.gossip.bench.CrashBench;
import io.gossip.cli.common.Numbers;
import io.gossip.cli.common.WrongUsage;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code bench.sh bench crash}. */
@Command(
    name = "crash",
    description = "Measure how long all members take to detect a crashed process.",
    mixinStandardHelpOptions = true)
final class BenchCrashCommand implements Callable<Integer> {
  @Mixin private BenchCommon common;
  @Mixin private BenchSteps steps;

  @Option(
      names = "--silent",
      description =
          "Suspend the process instead of killing it, so that connections to it are not refused.")
  private boolean silent;

  @Option(
      names = "--serf",
      paramLabel = "N",
      defaultValue = "0",
      description =
          "Number of members to run as Serf agents. Requires the serf executable and"
              + " --dialect serf.")
  private int serf;

  @Override
  public Integer call() throws Exception {
    BenchSetup setup = common.setup(serf);
    Numbers.inRange("--serf", serf, 0, setup.peers() - 2);
    if (serf > 0 && !common.serfDialect()) {
      throw new WrongUsage("--serf requires --peer gossip and --dialect serf");
    }
    return common.figures(new CrashBench(setup, steps.settle(), silent).run(steps.repeat(10)));
  }
}
