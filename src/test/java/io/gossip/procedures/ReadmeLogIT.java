package io.gossip.procedures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import examples.App;
import io.gossip.ChildJvm;
import io.gossip.harness.Processes;
import io.gossip.interop.InstalledProgram;
import io.gossip.interop.LoopbackPorts;
import java.io.File;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the example of the README and Getting started from the packaged jar, with no logging
 * configuration.
 */
class ReadmeLogIT {
  /** The processes start one after the other, as in three terminals, and the first stops first. */
  private static final String SCRIPT =
      """
      trap 'kill -9 $(jobs -p) 2>/dev/null || true' EXIT
      for run in start restart; do
        pids=()
        for port in 7946 7947 7948; do
          java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED \\
            "$MAIN" $port >/dev/null 2>$run-$port.log &
          pids+=($!)
          until grep -qs Dashboard $run-$port.log; do kill -0 $!; sleep 0.1; done
        done
        until [ "$(grep -c ' joined$' $run-7946.log)" -ge 2 ]; do sleep 0.1; done
        for pid in "${pids[@]}"; do kill $pid; wait $pid || true; done
      done
      """;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  @Test
  void aFailedStartEndsTheProcessWithAnErrorCode() throws Exception {
    int port = LoopbackPorts.next();
    // A directory in place of the store fails the start before any port is opened.
    Files.createDirectory(folder.resolve("gossip-" + port + ".db"));

    assertThat(logOfAFailedStart(port)).contains("Exception", "gossip-" + port + ".db");
  }

  @Test
  void aPortInUseEndsTheProcessWithAnErrorCode() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      int port = taken.getLocalPort();

      assertThat(logOfAFailedStart(port)).contains("Exception", "127.0.0.1:" + port);
    }
  }

  private String logOfAFailedStart(int port) throws Exception {
    Path log = folder.resolve("log");
    ProcessBuilder builder =
        ChildJvm.process("-cp", ChildJvm.classPath(), App.class.getName(), String.valueOf(port))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());

    assertEquals(1, Processes.run(builder, 60).exitCode());
    return Files.readString(log);
  }

  @Test
  void aStartAndARestartLogWhatTheManualShows() throws Exception {
    assumeTrue(
        InstalledProgram.succeeds("unshare", "-n", "sh", "-ec", ManualLog.NETWORK),
        "the example uses fixed ports, and network namespaces need root and iproute2");
    ProcessBuilder builder =
        new ProcessBuilder("unshare", "-n", "bash", "-ec", ManualLog.NETWORK + SCRIPT)
            .directory(folder.toFile())
            .redirectOutput(folder.resolve("output").toFile());
    builder.environment().put("MAIN", App.class.getName());
    builder
        .environment()
        .put(
            "CLASSPATH",
            Path.of("target/gossip.jar").toAbsolutePath()
                + File.pathSeparator
                + Path.of("target/test-classes").toAbsolutePath());
    assertEquals(0, Processes.run(builder, 300).exitCode(), "See the logs in " + folder);

    ManualLog manual = new ManualLog("start.adoc");
    for (String run : List.of("start", "restart")) {
      manual.assertSame(Files.readString(folder.resolve(run + "-7946.log")), folder);
    }
  }
}
