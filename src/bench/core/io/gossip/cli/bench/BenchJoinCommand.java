package io.gossip.cli.bench;

import io.gossip.bench.JoinBench;
import io.gossip.cli.common.DurationText;
import io.gossip.cli.common.Numbers;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code bench.sh bench join}. */
@Command(
    name = "join",
    description = "Measure how long a new cluster takes to converge.",
    mixinStandardHelpOptions = true)
final class BenchJoinCommand implements Callable<Integer> {
  @Mixin private BenchCommon common;

  @Option(names = "--concurrent", description = "Join all peers at once instead of sequentially.")
  private boolean concurrent;

  @Option(names = "--cold", description = "Skip the 10-peer run that warms up the JVM.")
  private boolean cold;

  @Option(
      names = "--repeat",
      paramLabel = "N",
      defaultValue = "10",
      description = "Number of runs, 1 to 1000 (default: ${DEFAULT-VALUE}).")
  private int repeat;

  @Option(
      names = "--patience",
      paramLabel = "TIME",
      defaultValue = "15s",
      converter = DurationText.class,
      description = "Timeout after which a run is counted as missed (default: ${DEFAULT-VALUE}).")
  private Duration patience;

  @Override
  public Integer call() throws Exception {
    Numbers.inRange("--repeat", repeat, 1, 1_000);
    return common.figures(new JoinBench(common.setup(), concurrent, cold, patience).run(repeat));
  }
}
