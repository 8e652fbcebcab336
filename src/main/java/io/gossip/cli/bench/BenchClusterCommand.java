package io.gossip.cli.bench;

import io.gossip.bench.ClusterBench;
import io.gossip.cli.common.Numbers;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code gossip bench cluster}. */
@Command(
    name = "cluster",
    description = {
      "Measure a clustered event bus with three processes. Reports node startup time, the"
          + " time until all nodes reach a new consumer, and how long messages are still routed"
          + " to a killed node."
    },
    mixinStandardHelpOptions = true)
final class BenchClusterCommand implements Callable<Integer> {
  @Spec private CommandSpec command;

  @Option(
      names = "--managers",
      paramLabel = "NAME",
      split = ",",
      defaultValue = "gossip",
      description = {
        "Comma-separated cluster managers to measure (default: ${DEFAULT-VALUE}). A build"
            + " with the bench Maven profile also supports hazelcast and infinispan."
      })
  private List<String> managers;

  @Option(
      names = "--repeat",
      paramLabel = "N",
      defaultValue = "3",
      description = "Number of runs per cluster manager, 1 to 100 (default: ${DEFAULT-VALUE}).")
  private int repeat;

  @SuppressWarnings("UnusedVariable") // picocli sets it, and nothing follows from it
  @Option(names = "--json", description = "Has no effect; the output is always JSON.")
  private boolean json;

  @Override
  public Integer call() throws Exception {
    Numbers.inRange("--repeat", repeat, 1, 100);
    PrintWriter err = command.commandLine().getErr();
    ClusterBench bench =
        new ClusterBench(
            managers,
            words -> {
              err.println(words);
              err.flush();
            });
    PrintWriter out = command.commandLine().getOut();
    out.println(bench.run(repeat).encodePrettily());
    out.flush();
    return 0;
  }
}
