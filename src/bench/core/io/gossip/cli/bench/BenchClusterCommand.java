package io.gossip.cli.bench;

import io.gossip.bench.ClusterBench;
import io.gossip.bench.ClusterPlan;
import io.gossip.bench.ClusterPlan.Row;
import io.gossip.cli.common.DurationText;
import io.gossip.cli.common.Numbers;
import io.gossip.cli.common.TemporaryFolder;
import io.gossip.isolation.JsonFormat;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code bench.sh bench cluster}. */
@Command(
    name = "cluster",
    description = {
      "Measure a cluster manager with three processes: startup, the event bus, maps, locks,"
          + " consumer registration and outages. Prints progress to standard error."
    },
    mixinStandardHelpOptions = true)
final class BenchClusterCommand implements Callable<Integer> {
  private static final ClusterPlan DEFAULTS = ClusterPlan.defaults();
  private static final int MAX_VALUE_BYTES = 65_536;

  @Spec private CommandSpec command;

  @Option(
      names = "--managers",
      paramLabel = "NAME",
      split = ",",
      defaultValue = "gossip",
      description = {
        "Comma-separated cluster managers to measure (default: ${DEFAULT-VALUE}). The variants"
            + " gossip-encrypted and gossip-durable use a cluster key and a data directory. The"
            + " variant gossip-unclustered has no manager, and measures only the calls, put, get,"
            + " lock and throughput rows. A build"
            + " with src/bench also supports hazelcast and infinispan. The name etcd"
            + " measures the put, get and throughput rows with the etcd program that is on the"
            + " PATH or named by ETCD. NAME@JAR runs a variant from another gossip.jar, which must"
            + " support the selected rows and options."
      })
  private List<String> managers;

  @Option(
      names = "--repeat",
      paramLabel = "N",
      defaultValue = "3",
      description = "Number of runs per cluster manager, 1 to 100 (default: ${DEFAULT-VALUE}).")
  private int repeat;

  @Option(
      names = "--rows",
      paramLabel = "NAME",
      split = ",",
      description = {
        "Comma-separated measurements (default: all). bus: consumers, requests and memory."
            + " requests: only the requests of bus."
            + " calls: four shared data calls from a blocking thread, with little warm-up."
            + " put, get, lock: sequential calls from the event loop. throughput: concurrent"
            + " puts. clients: concurrent puts from 3, 10 and 30 nodes without data."
            + " register: one more consumer with 1,000 and 10,000 addresses present."
            + " kill: one killed node. outages: killed and closed nodes."
      })
  private List<String> rows = List.of();

  @Option(
      names = "--value-bytes",
      paramLabel = "N",
      split = ",",
      description = {
        "Comma-separated value sizes of the put and get rows, 1 to 65536 (default: 10,2048)."
      })
  private List<Integer> valueBytes = DEFAULTS.valueBytes();

  @Option(
      names = "--throughput-bytes",
      paramLabel = "N",
      description = "Value size of the throughput row, 1 to 65536 (default: ${DEFAULT-VALUE}).")
  private int throughputBytes = DEFAULTS.throughputBytes();

  @Option(
      names = "--in-flight",
      paramLabel = "N",
      description = {
        "Concurrent calls in the throughput and bus rows, 1 to 1000 (default: ${DEFAULT-VALUE})."
      })
  private int inFlight = DEFAULTS.inFlight();

  @Option(
      names = "--rate",
      paramLabel = "N",
      description = {
        "Calls per second in all rows except calls and register, up to 100000."
            + " Each is timed from when it was due (default: 0, as fast as calls complete)."
      })
  private int rate;

  @Option(
      names = "--warm-up",
      paramLabel = "TIME",
      converter = DurationText.class,
      description = {
        "Longest warm-up before the bus, put, get, lock and throughput rows. It ends earlier once the"
            + " JIT compilers are idle (default: 40s)."
      })
  private Duration warmUp = Duration.ofMillis(DEFAULTS.warmUpMillis());

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      converter = DurationText.class,
      description = "Duration of each measurement in those rows (default: 4s).")
  private Duration duration = Duration.ofMillis(DEFAULTS.durationMillis());

  @Option(
      names = "--append",
      paramLabel = "FILE",
      description = "Add the results of each run to those in this file, as soon as the run ends.")
  private @Nullable Path append;

  @Override
  public Integer call() throws Exception {
    Numbers.inRange("--repeat", repeat, 1, 100);
    valueBytes.forEach(bytes -> Numbers.inRange("--value-bytes", bytes, 1, MAX_VALUE_BYTES));
    Numbers.inRange("--throughput-bytes", throughputBytes, 1, MAX_VALUE_BYTES);
    Numbers.inRange("--in-flight", inFlight, 1, 1_000);
    Numbers.inRange("--rate", rate, 0, 100_000);
    Set<Row> selected =
        rows.isEmpty() ? DEFAULTS.rows() : Set.copyOf(rows.stream().map(Row::named).toList());
    Path directory = TemporaryFolder.create("gossip-bench");
    try {
      run(
          new ClusterPlan(
              selected,
              valueBytes,
              throughputBytes,
              inFlight,
              rate,
              warmUp.toMillis(),
              duration.toMillis(),
              directory));
    } finally {
      TemporaryFolder.delete(directory);
    }
    return 0;
  }

  private void run(ClusterPlan plan) throws IOException, InterruptedException {
    PrintWriter err = command.commandLine().getErr();
    ClusterBench bench =
        new ClusterBench(
            managers,
            plan,
            words -> {
              err.println(words);
              err.flush();
            });
    PrintWriter out = command.commandLine().getOut();
    out.println(
        JsonFormat.indentedAscii((append == null ? bench.run(repeat) : bench.run(repeat, append))));
    out.flush();
  }
}
