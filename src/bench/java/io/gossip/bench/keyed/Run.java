package io.gossip.bench.keyed;

import io.gossip.bench.Comparison;
import io.gossip.bench.Worker;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** One cluster of one system, and the measurements on it. */
final class Run implements AutoCloseable {
  static final List<String> JVM_FLAGS = List.of("-Xms256m", "-Xmx6g", "-XX:+UseParallelGC");

  private static final Duration PATIENCE = Duration.ofSeconds(Integer.getInteger("patience", 100));
  static final int SERVERS = 3;
  private static final int DEFAULT_UPDATE_RATE = 1_000;
  private static final long SETTLE_MILLIS = 2_000;

  /** The time between the steps of a rolling update. */
  private static final long STEP_MILLIS = 500;

  private final List<Worker> members = new ArrayList<>();
  private final Comparison.Trial trial;
  private final Path directory;
  private int seedPort;

  Run(Comparison.Trial trial, String part) throws IOException {
    this.trial = trial;
    this.directory = Files.createDirectories(trial.file(part));
  }

  /** Three servers, and a member that owns no key, sends all requests and is everyone's seed. */
  void measureCluster(long warmUpMillis, long millis, int rate) throws Exception {
    Worker sender = ready(launch(false));
    List<Worker> servers = new ArrayList<>();
    // Pekko's oldest server is replaced last, so that its shard coordinator moves only once.
    List<Worker> last = trial.system.equals("pekko") ? List.of(ready(launch(true))) : List.of();
    for (int i = last.size(); i < SERVERS; i++) {
      servers.add(launch(true));
    }
    for (Worker server : servers) {
      ready(server);
    }
    servers.addAll(last);
    sender.run("await " + SERVERS);
    if (rate == 0) {
      save(sender.run("throughput " + warmUpMillis + " " + millis));
      save(sender.run("burst"));
    } else {
      // Full load reaches the thresholds of the JIT compilers sooner.
      sender.run("throughput 0 " + warmUpMillis);
      sender.run("latency " + rate + " " + SETTLE_MILLIS);
      save(sender.run("latency " + rate + " " + millis));
    }

    sender.run("steady " + (rate == 0 ? DEFAULT_UPDATE_RATE : rate));
    for (int i = 0; i < SERVERS; i++) {
      servers.add(ready(launch(true)));
      Thread.sleep(STEP_MILLIS);
      servers.remove(0).stop();
      Thread.sleep(STEP_MILLIS);
    }
    save(sender.run("stop"));

    // Not the oldest server, whose loss would also cost Pekko its shard coordinator.
    Worker victim = servers.get(1);
    save(sender.run("kill " + members.indexOf(victim) + " " + victim.pid()));
  }

  /** One server that sends requests to itself. */
  void measureMemory() throws Exception {
    Worker server = ready(launch(true));
    save(server.run("memory"));
    save(server.answer());
  }

  private void save(JsonObject figures) throws IOException {
    for (Row row : Row.values()) {
      if (figures.containsKey(row.name())) {
        trial.add(row.title, figures.getDouble(row.name()));
      }
    }
  }

  private Worker launch(boolean serves) throws IOException {
    int number = members.size();
    int port = Worker.freePort();
    if (number == 0) {
      seedPort = port;
    }
    MemberSetup setup =
        new MemberSetup(trial.system, number, port, seedPort, serves, directory.resolve("store"));
    ProcessBuilder command = Worker.java(JVM_FLAGS, MemberMain.class, setup.arguments());
    Path log = directory.resolve("member-" + number + ".log");
    Worker member = new Worker(command, log, PATIENCE, line -> {});
    members.add(member);
    return member;
  }

  private static Worker ready(Worker member) throws Exception {
    member.answer();
    return member;
  }

  @Override
  public void close() throws IOException {
    members.forEach(Worker::close);
    Files.deleteIfExists(directory.resolve("store"));
  }
}
