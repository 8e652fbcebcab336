package io.gossip.web;

import static org.assertj.core.api.Assertions.contentOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.harness.Poll;
import io.gossip.harness.Processes;
import io.gossip.interop.InstalledProgram;
import io.gossip.interop.LoopbackPorts;
import java.io.File;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The system's nginx on a free loopback port, with all its files in one directory. */
final class Nginx implements AutoCloseable {
  private static final int PATIENCE_SECONDS = 20;

  private final Process process;
  final int port;

  /**
   * Starts nginx, and returns when it listens.
   *
   * @param server a {@code server} block with the placeholder {@code PORT} in its listen directive
   */
  Nginx(Path folder, String server) throws Exception {
    port = LoopbackPorts.next();
    Path settings = folder.resolve("nginx.conf");
    String temporary =
        String.join(
            "",
            Stream.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
                .map(kind -> kind + "_temp_path " + folder.resolve(kind) + ";\n")
                .toList());
    Files.writeString(
        settings,
        ("daemon off;\nmaster_process off;\npid " + folder.resolve("pid") + ";\nevents {}\n")
            + ("http {\naccess_log off;\n" + temporary)
            + (server.replace("PORT", "127.0.0.1:" + port) + "\n}\n"));
    File log = folder.resolve("nginx.log").toFile();
    process =
        Processes.start(
            new ProcessBuilder(
                    InstalledProgram.require("NGINX", "nginx").toString(),
                    "-e",
                    log.getPath(),
                    "-p",
                    folder.toString(),
                    "-c",
                    settings.toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("nginx.out").toFile()));
    try {
      awaitPort(folder);
    } catch (InterruptedException | RuntimeException | Error e) {
      close();
      throw e;
    }
  }

  private void awaitPort(Path folder) throws InterruptedException {
    Supplier<String> output = () -> ": " + contentOf(folder.resolve("nginx.out").toFile());
    new Poll(Duration.ofSeconds(PATIENCE_SECONDS), 20)
        .until(
            "nginx to listen",
            () -> {
              assertTrue(process.isAlive(), () -> "nginx has exited" + output.get());
              new Socket(InetAddress.getLoopbackAddress(), port).close();
              return true;
            },
            output);
  }

  @Override
  public void close() {
    Processes.stop(List.of(process), PATIENCE_SECONDS);
  }
}
