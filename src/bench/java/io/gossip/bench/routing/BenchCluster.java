package io.gossip.bench.routing;

import io.gossip.bench.ChildProcess;
import io.gossip.bench.Comparison;
import io.gossip.faults.FaultyNetwork;
import io.gossip.harness.Poll;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A sender and two consumers, each a process in its own network namespace. */
final class BenchCluster implements AutoCloseable {
  private static final List<String> JVM_FLAGS =
      List.of(
          "-Xmx256m",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:+ExitOnOutOfMemoryError",
          "-Dorg.slf4j.simpleLogger.showDateTime=true",
          "-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS",
          // With the default on two cores, Hazelcast starts a thread for each callback.
          "-Djava.util.concurrent.ForkJoinPool.common.parallelism=2");

  /** The host on which faults happen. */
  private static final String VICTIM = "victim";

  private static final String HEALTHY = "healthy";
  private static final List<String> OTHERS = List.of(BenchNode.SENDER, HEALTHY);
  private static final Duration PATIENCE = Duration.ofSeconds(90);

  private record Report(String kind, long at, String value) {}

  private final Comparison.Trial trial;
  private final int pingMillis;
  private final Map<String, ChildProcess> nodes = new HashMap<>();
  private final FaultyNetwork network;
  private final Queue<Report> reports = new ConcurrentLinkedQueue<>();
  private int victims;

  BenchCluster(Comparison.Trial trial, int pingMillis) throws IOException, InterruptedException {
    this.trial = trial;
    this.pingMillis = pingMillis;
    this.network = new FaultyNetwork(List.of(BenchNode.SENDER, HEALTHY, VICTIM));
  }

  void configureKernels(String setting) throws IOException, InterruptedException {
    for (String host : List.of(BenchNode.SENDER, HEALTHY, VICTIM)) {
      ProcessBuilder command = network.on(host, new ProcessBuilder("sysctl", "-qw", setting));
      if (ChildProcess.run(command.redirectErrorStream(true), PATIENCE, System.err::println) != 0) {
        throw new IOException("the kernel does not accept " + setting);
      }
    }
  }

  void start() throws IOException, InterruptedException {
    launch(HEALTHY, HEALTHY);
    launch(BenchNode.SENDER, BenchNode.SENDER);
    startVictim();
  }

  /** Returns once the new consumer responds to requests. */
  void startVictim() throws IOException, InterruptedException {
    victims++;
    launch(VICTIM, victim());
    await(victim() + " to respond", () -> answeredByVictim(0).findAny().isPresent());
  }

  private String victim() {
    return VICTIM + "-" + victims;
  }

  private void launch(String host, String name) throws IOException {
    String system = trial.system.equals(Comparison.BASELINE) ? "gossip" : trial.system;
    List<?> arguments =
        List.of(system, name, network.address(host), network.address(HEALTHY), pingMillis);
    ProcessBuilder command =
        network
            .on(
                host,
                new ProcessBuilder(
                    ChildProcess.java(
                        JVM_FLAGS, trial.classPath(jar -> true), BenchNode.class, arguments)))
            .redirectError(trial.file(name + ".log").toFile());
    ChildProcess node = new ChildProcess(command, ChildProcess.JSON_ANSWERS, this::read);
    nodes.put(name, node);
    node.answer(PATIENCE);
  }

  void await(String what, Poll.Condition condition) throws InterruptedException {
    new Poll(PATIENCE, 100).until(what, condition, () -> "; see " + trial.file("*.log"));
  }

  private void read(String line) {
    String[] words = line.split(" ", -1);
    if (line.matches("(answered|failed|avoidances) \\d+.*")) {
      reports.add(new Report(words[0], Long.parseLong(words[1]), words[words.length - 1]));
    }
  }

  /** Drops all packets to and from the victim. Returns the time just before the first is lost. */
  long isolateVictim() throws IOException, InterruptedException {
    long before = System.currentTimeMillis();
    network.deafen(List.of(VICTIM), OTHERS);
    network.deafen(OTHERS, List.of(VICTIM));
    return before;
  }

  /** Returns the time at which the network works again. */
  long heal() throws IOException, InterruptedException {
    network.heal();
    return System.currentTimeMillis();
  }

  void shutDownVictim() throws IOException, InterruptedException {
    nodes.get(victim()).stop(PATIENCE);
  }

  private Stream<Report> reports(String kind, long since) {
    return reports.stream().filter(each -> each.kind().equals(kind) && each.at() >= since);
  }

  /** The send times of the requests that failed. */
  LongStream failed(long since) {
    return reports("failed", since).mapToLong(Report::at);
  }

  /** The send times of requests that the victim answered, sampled every 100 ms. */
  LongStream answeredByVictim(long since) {
    return reports("answered", since)
        .filter(each -> each.value().equals(victim()))
        .mapToLong(Report::at);
  }

  /** How often the sender has begun to avoid a member so far. */
  long avoidances() {
    return reports("avoidances", 0).mapToLong(each -> Long.parseLong(each.value())).max().orElse(0);
  }

  @Override
  public void close() throws IOException {
    nodes.values().forEach(ChildProcess::close);
    network.close();
  }
}
