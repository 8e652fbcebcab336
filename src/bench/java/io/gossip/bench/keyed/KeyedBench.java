package io.gossip.bench.keyed;

import io.gossip.bench.Comparison;
import io.gossip.cli.common.Numbers;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Compares keyed services with Pekko Cluster Sharding on real processes. */
@Command(
    name = "keyed",
    description = "Compares keyed services with Pekko Cluster Sharding, with network delay.")
public final class KeyedBench extends Comparison {
  @Option(names = "--warm-up", description = "Seconds of load before the first measurement.")
  private int warmUpSeconds = 80;

  @Option(
      names = "--seconds",
      description = "Seconds in which throughput, and then latency, is measured.")
  private int seconds = 5;

  @Option(
      names = "--rate",
      description = "Requests per second for the latency and in the rolling update.")
  private int rate = 100;

  @Option(names = "--no-memory", description = "Skip the measurement of memory.")
  private boolean noMemory;

  KeyedBench() {
    super(3, "plain", "exclusive", "pekko");
  }

  @Override
  protected void measure(List<String> selected) {
    Numbers.inRange("--rate", rate, 1, 100_000);
    Numbers.inRange("--seconds", seconds, 1, 3_600);
    run(selected, rounds(), this::measureCluster);
    if (!noMemory) {
      // One Pekko node takes longer to activate this many entities than the benchmark waits.
      run(
          selected.stream().filter(each -> !each.equals("pekko")).toList(),
          1,
          KeyedBench::measureMemory);
    }
  }

  private void measureCluster(Trial trial) throws Exception {
    try (Run run = new Run(trial, "cluster")) {
      run.measureCluster(warmUpSeconds * 1_000L, seconds * 1_000L, rate);
    }
  }

  private static void measureMemory(Trial trial) throws Exception {
    try (Run run = new Run(trial, "memory")) {
      run.measureMemory();
    }
  }
}
