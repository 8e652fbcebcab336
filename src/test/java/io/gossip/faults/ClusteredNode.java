package io.gossip.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.ChildJvm;
import io.gossip.harness.ChildProcess;
import io.gossip.integration.cluster.GossipClusterOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A clustered application on the host of the same name. It answers each command with a string. */
final class ClusteredNode extends ChildProcess {
  /** The applications have shorter timeouts of their own. */
  private static final int CALL_SECONDS = 300;

  private final Path config;

  ClusteredNode(String host, Path folder) throws IOException {
    super(host, folder.resolve(host + ".log"), "");
    config = folder.resolve(host + ".json");
  }

  void start(FaultyNetwork network, GossipClusterOptions options, Class<?> main, String argument)
      throws IOException {
    Files.writeString(config, options.toJson().encode());
    ProcessBuilder java =
        ChildJvm.process(
            "-Xmx96m",
            "-Dvertx.gossip.config=" + config,
            "-cp",
            ChildJvm.classPath(),
            main.getName(),
            argument);
    start(network.on(name(), java), System.out::println);
  }

  void awaitReady() throws IOException {
    assertEquals("ready", ask("ready"));
  }

  String ask(String command) throws IOException {
    return call(CALL_SECONDS, command).getString("result");
  }
}
