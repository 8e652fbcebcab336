package io.gossip.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.ChildJvm;
import io.gossip.Slow;
import io.gossip.harness.ChildProcess;
import io.gossip.harness.Processes;
import io.gossip.integration.cluster.FailoverLoad.Connections;
import io.gossip.integration.cluster.FailoverScenario.Fault;
import io.gossip.interop.InstalledProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Shared data survives the failover of PostgreSQL to a synchronous standby. Each case is a {@link
 * FailoverScenario} in its own JVM, because it needs its own network and resolv.conf.
 */
@Slow
class PostgresFailoverTest {
  /** PostgreSQL detaches from its parent, but ends with the PID namespace. */
  private static final List<String> UNSHARE =
      List.of("unshare", "--net", "--ipc", "--pid", "--mount-proc", "--kill-child");

  /** The shell remains as process 1, which must reap the stopped servers. */
  private static final String SETUP =
      """
      set -e
      ip link set lo up
      mount --bind resolv.conf /etc/resolv.conf
      mount -t tmpfs tmpfs /dev/shm
      "$@" &
      wait $!
      """;

  @TempDir private Path folder;

  @BeforeAll
  static void needsPostgresAndNamespaces() throws Exception {
    assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
    List<String> probe = new ArrayList<>(UNSHARE);
    probe.addAll(List.of("sh", "-c", "ip link set lo up && nft add table ip probe"));
    assumeTrue(
        InstalledProgram.succeeds(probe.toArray(String[]::new)),
        "network namespaces need root, iproute2 and nftables");
  }

  @ParameterizedTest
  @EnumSource
  void ownConnectionsSurvive(Fault fault) throws Exception {
    run(fault, Connections.OWN);
  }

  /** A pool cannot give up a connection to a silent host. */
  @ParameterizedTest
  @EnumSource(names = {"CRASH", "SWITCHOVER"})
  void aPoolSurvives(Fault fault) throws Exception {
    run(fault, Connections.POOL);
  }

  private void run(Fault fault, Connections connections) throws Exception {
    // The servers run as another user, in directories below this one.
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    Files.writeString(folder.resolve("resolv.conf"), "nameserver 127.0.0.1\n");
    List<String> command = new ArrayList<>(UNSHARE);
    command.addAll(List.of("sh", "-c", SETUP, "sh"));
    command.addAll(
        ChildProcess.java(
                256,
                ChildJvm.classPath(),
                "-Djava.io.tmpdir=" + folder,
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                FailoverScenario.class.getName(),
                fault.name(),
                connections.name())
            .command());
    Processes.Result result =
        Processes.run(new ProcessBuilder(command).directory(folder.toFile()), 240);
    assertEquals(0, result.exitCode(), result.output());
    System.out.print(fault + " with " + connections + ":\n" + result.output());
  }
}
