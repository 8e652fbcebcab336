package io.gossip.bench.keyed;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** One cluster of one system, and the measurements on it. */
final class Run implements AutoCloseable {
  private static final int SERVERS = 3;

  /** The time between the steps of a rolling update. */
  private static final long STEP_MILLIS = 500;

  private final List<MemberProcess> members = new ArrayList<>();
  private final String system;
  private final Path directory;
  private final Consumer<Map<Row, Double>> results;
  private int seedPort;

  Run(String system, Path directory, Consumer<Map<Row, Double>> results) throws IOException {
    this.system = system;
    this.directory = Files.createDirectories(directory);
    this.results = results;
  }

  /** Three servers, and a member that owns no key, sends all requests and is everyone's seed. */
  void measureCluster(long warmUpMillis, long throughputMillis) throws Exception {
    MemberProcess sender = ready(launch(false));
    List<MemberProcess> servers = new ArrayList<>();
    for (int i = 0; i < SERVERS; i++) {
      servers.add(launch(true));
    }
    for (MemberProcess server : servers) {
      ready(server);
    }
    sender.run("await " + SERVERS);
    results.accept(sender.run("throughput " + warmUpMillis + " " + throughputMillis));
    results.accept(sender.run("burst"));

    sender.run("steady");
    for (int i = 0; i < SERVERS; i++) {
      servers.add(ready(launch(true)));
      Thread.sleep(STEP_MILLIS);
      servers.remove(0).stop();
      Thread.sleep(STEP_MILLIS);
    }
    results.accept(sender.run("stop"));

    // Not the oldest server, whose loss would also cost Pekko its shard coordinator.
    MemberProcess victim = servers.get(1);
    results.accept(sender.run("kill " + victim.number() + " " + victim.pid()));
  }

  /** One server that sends requests to itself. */
  void measureMemory() throws Exception {
    MemberProcess server = ready(launch(true));
    results.accept(server.run("memory"));
    results.accept(server.answer());
  }

  private MemberProcess launch(boolean serves) throws IOException {
    int number = members.size();
    int port = freePort();
    if (number == 0) {
      seedPort = port;
    }
    MemberSetup setup =
        new MemberSetup(system, number, port, seedPort, serves, directory.resolve("store"));
    MemberProcess member = new MemberProcess(setup, directory.resolve("member-" + number + ".log"));
    members.add(member);
    return member;
  }

  private static MemberProcess ready(MemberProcess member) throws Exception {
    member.answer();
    return member;
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  @Override
  public void close() throws IOException {
    members.forEach(MemberProcess::close);
    Files.deleteIfExists(directory.resolve("store"));
  }
}
