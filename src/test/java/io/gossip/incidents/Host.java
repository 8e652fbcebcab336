package io.gossip.incidents;

import io.gossip.ChildJvm;
import io.gossip.cli.Main;
import io.gossip.faults.FaultyNetwork;
import io.gossip.harness.ChildProcess;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** A network namespace that runs an application or an agent, as it is seen from outside. */
final class Host extends ChildProcess {
  static final int WEB_PORT = 8080;

  private final Path home;
  private final ProcessBuilder command;

  /** By {@link System#nanoTime}; empty until the running process has had a success. */
  private Map<String, Long> succeededAt = Map.of();

  Host(String name, Path home, FaultyNetwork network, List<String> main, Map<String, String> env)
      throws IOException {
    super(name, home.resolve("log"), network.address(name) + ":" + WEB_PORT);
    this.home = home;
    ProcessBuilder java = java(96, ChildJvm.classPath(), "-Djava.io.tmpdir=" + home);
    java.command().addAll(main);
    command = network.on(name, java);
    command.environment().putAll(env);
  }

  /** A plain agent that joins through the host {@code seed}. */
  static Host agent(String name, Path home, FaultyNetwork network, String seed) throws IOException {
    List<String> main =
        List.of(
            Main.class.getName(),
            "agent",
            "--name=" + name,
            "--bind=" + network.address(name) + ":7946",
            "--join=" + network.address(seed),
            "--encrypt=none",
            "--db=none",
            "--web=" + network.address(name) + ":" + WEB_PORT);
    return new Host(name, home, network, main, Map.of());
  }

  void start() throws IOException {
    Map<String, Long> successes = new ConcurrentHashMap<>();
    start(command, line -> successes.put(line, System.nanoTime()));
    succeededAt = successes;
  }

  /** Sets or clears a fault of {@code faulty-disk.c}. */
  void disk(String fault, boolean active) throws IOException {
    if (active) {
      Files.createFile(home.resolve(fault));
    } else {
      Files.delete(home.resolve(fault));
    }
  }

  /** How long ago such a call last succeeded; empty if none has in this process. */
  Optional<Duration> sinceSuccess(Enum<?> call) {
    return Optional.ofNullable(succeededAt.get(call.name()))
        .map(at -> Duration.ofNanos(System.nanoTime() - at));
  }

  /** The body of the response, whatever its status; empty if there is none. */
  CompletableFuture<Optional<JsonObject>> get(String path) {
    return request(path, 10)
        .thenApply(response -> Optional.of(new JsonObject(response.body())))
        .exceptionally(unreachable -> Optional.empty());
  }
}
