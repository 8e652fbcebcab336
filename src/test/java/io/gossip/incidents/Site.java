package io.gossip.incidents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.faults.FaultyNetwork;
import io.gossip.harness.Poll;
import io.gossip.harness.ProcessCluster;
import io.gossip.harness.Processes;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Three durable nodes and a plain agent, with default timing. */
final class Site extends ProcessCluster<Host> {
  private static final List<String> NODES = List.of("a", "b", "c");
  private static final String AGENT = "agent";
  private static final String FAULTY_DISK = "src/test/resources/io/gossip/incidents/faulty-disk.c";
  private static final int MAX_DATA_BYTES = 256 << 10;

  final FaultyNetwork network;
  final List<Host> nodes = new ArrayList<>();

  Site() throws IOException, InterruptedException {
    super(new Poll(Duration.ofMinutes(4), 400));
    network = new FaultyNetwork(List.of("a", "b", "c", AGENT));
  }

  void start(Path folder) throws IOException, InterruptedException {
    String library = folder.resolve("faulty-disk.so").toString();
    Processes.Result compiled =
        Processes.run(
            new ProcessBuilder("gcc", "-shared", "-fPIC", "-o", library, FAULTY_DISK), 60);
    assertEquals(0, compiled.exitCode(), compiled.output());
    for (String name : NODES) {
      nodes.add(node(name, Files.createDirectory(folder.resolve(name)).toRealPath(), library));
    }
    nodes.forEach(this::add);
    add(Host.agent(AGENT, Files.createDirectory(folder.resolve(AGENT)), network, "a"));
    for (Host member : all()) {
      member.start();
    }
  }

  private Host node(String name, Path home, String library) throws IOException {
    String address = network.address(name);
    List<String> seeds = NODES.stream().map(network::address).toList();
    String data = home.resolve("raft").toString();
    JsonObject options =
        JsonObject.of(
            "gossip",
            JsonObject.of("name", name, "host", address, "seeds", seeds, "storage", false)
                .put("encrypt", "none"),
            "sharedData",
            "disk",
            "dataDirectory",
            data,
            "expectNodes",
            2,
            "maxDataBytes",
            MAX_DATA_BYTES,
            "web",
            JsonObject.of("host", address, "port", Host.WEB_PORT));
    String next = NODES.get((NODES.indexOf(name) + 1) % NODES.size());
    return new Host(
        name,
        home,
        network,
        List.of(ClientApp.class.getName(), options.encode(), next),
        Map.of("LD_PRELOAD", library, "DISK_FAULTS", home.toString(), "DISK_DIRECTORY", data));
  }

  private Host agent() {
    return all().get(nodes.size());
  }

  /** Used only to aim a fault. */
  Optional<Host> leader() {
    return agent()
        .get("/api/v1/cluster")
        .join()
        .map(JsonPointer.from("/sharedData/raft/leader")::queryJson)
        .flatMap(name -> nodes.stream().filter(node -> node.name().equals(name)).findFirst());
  }

  /** What the guard of the Kubernetes manifest would report: {@code UP} or {@code DOWN}. */
  String redundancy() {
    return agent().get("/health/redundancy").join().map(up -> up.getString("status")).orElse("");
  }

  void close() throws IOException, InterruptedException {
    kill(all());
    network.close();
  }
}
