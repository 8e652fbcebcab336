package io.gossip.bench.keyed;

import io.gossip.bench.ChildProcess;
import io.gossip.bench.ClusterBench;
import io.gossip.bench.Comparison;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** One cluster of one system, and the measurements on it. */
final class Run implements AutoCloseable {
  private static final List<String> JVM_FLAGS = List.of("-Xms256m", "-Xmx6g", "-XX:+UseParallelGC");

  private static final Duration PATIENCE = Duration.ofMinutes(10);
  static final int SERVERS = 3;

  private static final long SETTLE_MILLIS = 2_000;

  /** The time between the steps of a rolling update. */
  private static final long STEP_MILLIS = 500;

  private final List<ChildProcess> members = new ArrayList<>();
  private final Comparison.Trial trial;
  private final Path directory;
  private int seedPort;

  Run(Comparison.Trial trial, String part) throws IOException {
    this.trial = trial;
    this.directory = Files.createDirectories(trial.file(part));
  }

  /** Three servers, and a member that owns no key, sends all requests and is everyone's seed. */
  void measureCluster(long warmUpMillis, long millis, int rate) throws Exception {
    ChildProcess sender = ready(launch(false));
    List<ChildProcess> servers = new ArrayList<>();
    // Pekko's oldest server is replaced last, so that its shard coordinator moves only once.
    List<ChildProcess> last =
        trial.system.equals("pekko") ? List.of(ready(launch(true))) : List.of();
    for (int i = last.size(); i < SERVERS; i++) {
      servers.add(launch(true));
    }
    for (ChildProcess server : servers) {
      ready(server);
    }
    servers.addAll(last);
    run(sender, "await " + SERVERS);
    save(run(sender, "throughput " + warmUpMillis + " " + millis));
    run(sender, "latency " + rate + " " + SETTLE_MILLIS);
    save(run(sender, "latency " + rate + " " + millis));
    save(run(sender, "burst"));

    run(sender, "steady " + rate);
    for (int i = 0; i < SERVERS; i++) {
      servers.add(ready(launch(true)));
      Thread.sleep(STEP_MILLIS);
      servers.remove(0).stop(PATIENCE);
      Thread.sleep(STEP_MILLIS);
    }
    save(run(sender, "stop"));

    // Not the oldest server, whose loss would also cost Pekko its shard coordinator.
    ChildProcess victim = servers.get(1);
    save(run(sender, "kill " + members.indexOf(victim) + " " + victim.pid()));
  }

  /** One server that sends requests to itself. */
  void measureMemory() throws Exception {
    ChildProcess server = ready(launch(true));
    save(run(server, "memory"));
    save(server.answer(PATIENCE));
  }

  private static JsonObject run(ChildProcess member, String step) throws IOException {
    member.send(step);
    return member.answer(PATIENCE);
  }

  private void save(JsonObject figures) {
    for (Row row : Row.values()) {
      if (figures.containsKey(row.name())) {
        trial.add(row.title, figures.getDouble(row.name()));
      }
    }
  }

  private ChildProcess launch(boolean serves) throws IOException {
    int number = members.size();
    int port = ClusterBench.freePorts(1).get(0);
    if (number == 0) {
      seedPort = port;
    }
    String system = trial.system.equals(Comparison.BASELINE) ? "exclusive" : trial.system;
    MemberSetup setup =
        new MemberSetup(system, number, port, seedPort, serves, directory.resolve("store"));
    List<String> command =
        ChildProcess.java(
            JVM_FLAGS, trial.classPath(jar -> true), MemberMain.class, setup.arguments());
    Path log = directory.resolve("member-" + number + ".log");
    ChildProcess member = ChildProcess.answering(command, log);
    members.add(member);
    return member;
  }

  private static ChildProcess ready(ChildProcess member) throws Exception {
    member.answer(PATIENCE);
    return member;
  }

  @Override
  public void close() throws IOException {
    members.forEach(ChildProcess::close);
    Files.deleteIfExists(directory.resolve("store"));
  }
}
