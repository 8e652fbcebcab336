package io.gossip.bench;

import io.gossip.bench.ClusterPlan.Row;
import io.gossip.cli.common.Numbers;
import io.gossip.cli.common.TemporaryFolder;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The comparisons of cluster managers, each of which is one plan of {@code bench cluster}. */
abstract class ManagersBench extends Comparison {
  @Command(
      name = "cluster",
      description = "Compares throughput, start and memory with Hazelcast and Infinispan.")
  static final class Loopback extends ManagersBench {
    Loopback() {
      super(EnumSet.of(Row.BUS, Row.THROUGHPUT), 0, "gossip", "hazelcast", "infinispan");
    }
  }

  @Command(
      name = "unclustered",
      description = "Compares puts without a clustered Vert.x with the manager and Hazelcast.")
  static final class Unclustered extends ManagersBench {
    Unclustered() {
      super(EnumSet.of(Row.THROUGHPUT), 0, UnclusteredMember.NAME, "gossip", "hazelcast");
    }
  }

  @Command(name = "durable", description = "Compares writes to disk with etcd.")
  static final class Durable extends ManagersBench {
    Durable() {
      super(EnumSet.of(Row.PUT, Row.THROUGHPUT), 0, "gossip-durable", "etcd");
    }
  }

  @Command(
      name = "network",
      description = "Compares latency and failover with Hazelcast, with network delay.")
  static final class Delayed extends ManagersBench {
    Delayed() {
      super(
          EnumSet.of(Row.PUT, Row.GET, Row.LOCK, Row.REQUESTS, Row.KILL),
          100,
          "gossip",
          "hazelcast");
    }
  }

  @Option(names = "--rows", split = ",", description = "Rows of bench cluster.")
  private Set<Row> rows;

  @Option(names = "--rate", description = "Calls per second, or 0 for as fast as calls complete.")
  private int rate;

  @Option(
      names = "--warm-up",
      description = "Longest warm-up in seconds. It ends when the JIT compilers are idle.")
  private int warmUpSeconds = 160;

  @Option(names = "--seconds", description = "Duration of each measurement.")
  private int seconds = 5;

  private final String ours;

  private ManagersBench(Set<Row> rows, int rate, String... systems) {
    super(3, systems);
    this.rows = rows;
    this.rate = rate;
    this.ours = systems[0];
  }

  @Override
  protected void measure(List<String> selected) throws IOException, InterruptedException {
    Numbers.inRange("--rate", rate, 0, 100_000);
    Numbers.inRange("--seconds", seconds, 1, 3_600);
    List<String> managers =
        selected.stream()
            .map(system -> system.equals(BASELINE) ? ours + "@" + jar(system) : system)
            .toList();
    // The temporary directory may be in memory, where a flush would cost nothing.
    Path data = Files.createDirectories(directory().resolve("data"));
    ClusterPlan plan =
        new ClusterPlan(
            rows, List.of(10), 1_024, 64, rate, warmUpSeconds * 1_000L, seconds * 1_000L, data);
    try {
      for (int round = 1; round <= rounds(); round++) {
        JsonObject results =
            new ClusterBench(Turns.order(managers, round), plan, this::progress).run(1);
        for (Object each : results.getJsonArray("managers")) {
          JsonObject report = (JsonObject) each;
          save(selected.get(managers.indexOf(report.getString("manager"))), report);
        }
      }
    } finally {
      TemporaryFolder.delete(data);
    }
  }

  private static void save(String system, JsonObject report) throws IOException {
    if (report.containsKey("callerLeads")
        && report.getJsonObject("callerLeads").getInteger("max") > 0) {
      throw new IOException(
          "the calling node of "
              + system
              + " became the leader, which shortens its calls; run again");
    }
    for (Map.Entry<String, Object> field : report) {
      if (field.getValue() instanceof JsonObject series && series.containsKey("values")) {
        samples().addAll(system, field.getKey(), series);
      }
    }
  }
}
