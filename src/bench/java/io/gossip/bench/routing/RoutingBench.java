package io.gossip.bench.routing;

import io.gossip.bench.Comparison;
import io.gossip.bench.Samples;
import io.gossip.cli.common.WrongUsage;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures failed event bus requests during an outage, its end, shutdowns and overload. */
@Command(
    name = "routing",
    description =
        "Sends 500 event bus requests a second to two consumers, one of which has faults.")
public final class RoutingBench extends Comparison {
  /** Lets the requests of one phase time out before it is evaluated. */
  private static final long SETTLE_MILLIS = BenchNode.TIMEOUT_MILLIS + 500;

  private static final long MAX_RECOVERY_MILLIS = 30_000;

  private static final long WARM_UP_MILLIS = 3_000;

  @Option(names = "--outage", description = "Seconds for which one host is silent.")
  private int outageSeconds = 10;

  @Option(names = "--shutdowns", description = "Orderly shutdowns per run.")
  private int shutdowns = 1;

  @Option(names = "--overload", description = "Seconds of CPU overload, in the last run of gossip.")
  private int overloadSeconds = 20;

  @Option(names = "--busy-threads", description = "Threads that cause the overload.")
  private int busyThreads = 8 * Runtime.getRuntime().availableProcessors();

  @Option(
      names = "--bus-ping",
      description =
          "Ping interval of the event bus in ms, with a 1 MiB send buffer; 0 for defaults.")
  private int pingMillis;

  @Option(names = "--sysctl", description = "A kernel setting for each host, as net.NAME=VALUE.")
  private List<String> kernelSettings = new ArrayList<>();

  RoutingBench() {
    super(3, "gossip", "hazelcast");
  }

  @Override
  protected void measure(List<String> selected) {
    // Other settings are not confined to a network namespace, and would change the machine.
    if (!kernelSettings.stream().allMatch(setting -> setting.startsWith("net."))) {
      throw new WrongUsage("--sysctl must start with net., was " + kernelSettings);
    }
    run(selected, rounds(), this::measureFaults);
  }

  private void measureFaults(Trial trial) throws IOException, InterruptedException {
    try (BenchCluster cluster = new BenchCluster(trial, pingMillis)) {
      for (String setting : kernelSettings) {
        cluster.configureKernels(setting);
      }
      cluster.start();
      Thread.sleep(WARM_UP_MILLIS);
      outage(trial, cluster);
      trial.add("Load average", loadAverage());
      if (trial.system.equals("gossip") && trial.round == rounds() && overloadSeconds > 0) {
        overload(trial, cluster);
      }
      shutdowns(trial, cluster);
    }
  }

  /** Waits until the victim serves requests again, and none has failed for a while. */
  private static void awaitRecovery(BenchCluster cluster, long healed) throws InterruptedException {
    cluster.await(
        "the recovery",
        () -> {
          long served = cluster.answeredByVictim(healed).min().orElse(Long.MAX_VALUE);
          long last = Math.max(served, cluster.failed(healed).max().orElse(healed));
          long now = System.currentTimeMillis();
          return now - last > SETTLE_MILLIS + 1_000 || now - healed >= MAX_RECOVERY_MILLIS;
        });
  }

  private void outage(Trial trial, BenchCluster cluster) throws IOException, InterruptedException {
    long cut = cluster.isolateVictim();
    Thread.sleep(outageSeconds * 1_000L);
    long healing = System.currentTimeMillis();
    long healed = cluster.heal();
    awaitRecovery(cluster, healed);
    long last = cluster.failed(cut).filter(at -> at < healing).max().orElse(cut);
    trial.add("Last request sent to a silent host, ms", (double) (last - cut));
    trial.add(
        "Requests failed during the outage",
        (double) cluster.failed(cut).filter(at -> at < healed).count());
    trial.add(
        "Requests still failing after it ends, ms",
        cluster.failed(healed).asDoubleStream().map(at -> at - healed).max().orElse(0));
    trial.add(
        "Host serves requests again after, ms",
        cluster.answeredByVictim(healed).asDoubleStream().min().orElse(Samples.TIMEOUT) - healed);
  }

  private void shutdowns(Trial trial, BenchCluster cluster)
      throws IOException, InterruptedException {
    for (int i = 0; i < shutdowns; i++) {
      if (i > 0) {
        cluster.startVictim();
        Thread.sleep(1_000);
      }
      long closing = System.currentTimeMillis();
      cluster.shutDownVictim();
      Thread.sleep(SETTLE_MILLIS);
      trial.add("Requests lost per orderly shutdown", (double) cluster.failed(closing).count());
    }
  }

  private void overload(Trial trial, BenchCluster cluster)
      throws IOException, InterruptedException {
    long before = cluster.avoidances();
    long start = System.currentTimeMillis();
    long end = start + overloadSeconds * 1_000L;
    for (int i = 0; i < busyThreads; i++) {
      new Thread(
              () -> {
                while (System.currentTimeMillis() < end) {
                  Thread.onSpinWait();
                }
              })
          .start();
    }
    Thread.sleep(overloadSeconds * 1_000L);
    trial.add("Load average under overload", loadAverage());
    Thread.sleep(SETTLE_MILLIS);
    trial.add(
        "Times that a healthy member was avoided under overload",
        (double) (cluster.avoidances() - before));
    trial.add("Requests failed under overload", (double) cluster.failed(start).count());
  }

  private static double loadAverage() {
    return ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
  }
}
