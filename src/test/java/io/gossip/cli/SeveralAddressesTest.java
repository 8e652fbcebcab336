package io.gossip.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.cli.common.ThisProgram;
import io.gossip.harness.Processes;
import io.gossip.node.LoopbackPeers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Like {@code localhost}, which resolves to 127.0.0.1 and ::1 on most machines. */
@Timeout(120)
class SeveralAddressesTest {
  private final LoopbackPeers peers = new LoopbackPeers();

  @TempDir private Path folder;

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  @Test
  void anErrorFromOneAddressIsNotHiddenByAnUnreachableOne() throws Exception {
    Path hosts = folder.resolve("hosts");
    Files.writeString(hosts, "127.0.0.1 both.example\n127.0.0.2 both.example\n");
    String key = "AAECAwQFBgcICQoLDA0ODw==";
    int port = peers.start(LoopbackPeers.quick("a").setEncrypt(key)).actualPort();
    List<String> command =
        ThisProgram.launchWith(
            List.of("-Djdk.net.hosts.file=" + hosts), "members", "--peer", "both.example:" + port);
    Processes.Result result = Processes.runWithSeparateErrors(new ProcessBuilder(command), 120);
    String said = result.errors();
    assertEquals(1, result.exitCode());
    assertTrue(said.contains("127.0.0.1:" + port + " over TCP: cannot decode the response"), said);
  }
}
