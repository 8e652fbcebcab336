package io.gossip.shareddata.sessions;

import io.gossip.ChildJvm;
import io.gossip.config.member.ConfigFile;
import io.gossip.harness.ChildProcess;
import io.gossip.harness.Poll;
import io.gossip.harness.ProcessCluster;
import io.gossip.integration.cluster.PostgresServer;
import io.gossip.interop.LoopbackPorts;
import io.gossip.soak.Release;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** Processes that run the {@link SessionSite}. */
public final class SiteCluster {
  /** Small enough for a test to fill. */
  static final int MAX_DATA_BYTES = 4 << 20;

  /** Where the sessions are kept. */
  public enum Store {
    RAFT,
    POSTGRES,
    /** Vert.x's own store in one process, which shows what the tests may expect of any store. */
    LOCAL
  }

  final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private final Store store;
  private final Path folder;
  private final List<Integer> gossipPorts;
  private final List<Integer> ports;
  private final PostgresServer postgres = new PostgresServer();
  private final ProcessCluster<ChildProcess> cluster =
      new ProcessCluster<>(new Poll(Duration.ofMinutes(2), 100));

  public SiteCluster(Store store, Path folder) {
    this.store = store;
    this.folder = folder;
    int size = store == Store.LOCAL ? 1 : 3;
    this.gossipPorts = IntStream.range(0, size).mapToObj(_ -> LoopbackPorts.next()).toList();
    this.ports = IntStream.range(0, size).mapToObj(_ -> LoopbackPorts.next()).toList();
  }

  public List<Integer> ports() {
    return ports;
  }

  /** Starts all processes with this build, or with the latest release. */
  public void start(boolean released) throws Exception {
    if (store == Store.POSTGRES) {
      postgres.open();
    }
    for (int i = 0; i < ports.size(); i++) {
      cluster.add(new ChildProcess("site-" + i, folder.resolve(i + ".log"), ""));
      launch(i, released);
    }
    awaitReady();
  }

  void restart(int number, boolean released) throws Exception {
    cluster.stop(List.of(cluster.all().get(number)), 30);
    launch(number, released);
    awaitReady();
  }

  private void awaitReady() throws InterruptedException {
    for (ChildProcess process : cluster.all()) {
      cluster.await("readiness", () -> !stats(process).containsKey("notReady"));
    }
  }

  private void launch(int number, boolean released) throws Exception {
    ChildProcess process = cluster.all().get(number);
    JsonObject gossip =
        JsonObject.of("name", process.name(), "host", "127.0.0.1", "port", gossipPorts.get(number))
            .put("seeds", gossipPorts.stream().map(port -> "127.0.0.1:" + port).toList());
    JsonObject member = JsonObject.of("gossip", gossip);
    JsonObject config =
        JsonObject.of(
            "port", ports.get(number), "local", store == Store.LOCAL, "released", released);
    if (store == Store.POSTGRES) {
      config.put("database", postgres.database().toJson());
    } else {
      member.put("sharedData", "disk").put("expectNodes", ports.size());
      member.put("dataDirectory", folder.resolve("raft-" + number).toString());
      member.put("maxDataBytes", MAX_DATA_BYTES);
    }
    Path file = Files.writeString(folder.resolve(number + ".json"), member.encode());
    process.start(
        ChildProcess.java(
            256,
            released ? Release.classPath(Release.LATEST) : ChildJvm.classPath(),
            "-D" + ConfigFile.PROPERTY + "=" + file,
            SessionSite.class.getName(),
            config.encode()),
        _ -> {});
  }

  private static JsonObject stats(ChildProcess process) throws IOException {
    return process.call(120, "stats").getJsonObject("result");
  }

  /** The reads of shared data that all processes have made. */
  long reads() throws IOException {
    long reads = 0;
    for (ChildProcess process : cluster.all()) {
      reads += stats(process).getJsonObject("counters").getLong("data.calls.read", 0L);
    }
    return reads;
  }

  public void stop() throws InterruptedException {
    http.shutdownNow();
    cluster.kill(cluster.running());
    if (store == Store.POSTGRES) {
      postgres.close();
    }
  }
}
