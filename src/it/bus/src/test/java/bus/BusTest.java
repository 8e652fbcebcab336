package bus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two processes exchange requests and share a map, a lock and a counter. Then one is killed. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BusTest {
  private final List<Node> nodes = new ArrayList<>();

  @TempDir Path folder;

  private record Node(Process process, PrintWriter in, BufferedReader out) {
    String does(String what) throws Exception {
      in.println(what);
      return out.readLine();
    }
  }

  @AfterEach
  void end() throws Exception {
    for (Node node : nodes) {
      node.process().destroyForcibly().waitFor(10, TimeUnit.SECONDS);
    }
  }

  private Node start(String name, int port, String seeds) throws Exception {
    Path config = folder.resolve(name + ".json");
    Files.writeString(
        config,
        """
        {"gossip": {"host": "127.0.0.1", "profile": "local", "port": %d, "seeds": [%s]},
         "sharedData": "memory", "expectNodes": 1}
        """
            .formatted(port, seeds));
    Process process =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dvertx.gossip.config=" + config,
                "-Dorg.slf4j.simpleLogger.log.io.microraft=error",
                "-cp",
                System.getProperty("java.class.path"),
                "bus.Main",
                name)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    Node node =
        new Node(process, new PrintWriter(process.outputWriter(), true), process.inputReader());
    nodes.add(node);
    assertEquals("ready", node.out().readLine());
    return node;
  }

  private static int freePort() throws Exception {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      return socket.getLocalPort();
    }
  }

  private static void until(String expected, Node node, String what) throws Exception {
    long begun = System.nanoTime();
    String answer = node.does(what);
    while (!answer.startsWith(expected)) {
      assertTrue(System.nanoTime() - begun < TimeUnit.SECONDS.toNanos(20), answer);
      answer = node.does(what);
    }
  }

  @Test
  void eachReachesAndSharesWithTheOtherUntilItIsGone() throws Exception {
    int port = freePort();
    Node first = start("first", port, "");
    // Only one of two nodes is a voter. It must be the survivor, whichever name sorts first.
    assertEquals("done", first.does("put apples 6"));
    Node second = start("second", 0, "\"127.0.0.1:" + port + "\"");
    assertEquals("second is here", first.does("ask second"));
    assertEquals("first is here", second.does("ask first"));
    assertEquals("done", second.does("put apples 7"));
    assertEquals("7", first.does("get apples"));
    assertEquals("1", first.does("count"));
    assertEquals("2", second.does("count"));
    assertEquals("mine", second.does("lock"));
    assertEquals("Timed out waiting to get lock", first.does("lock"));
    second.process().destroyForcibly().waitFor(10, TimeUnit.SECONDS);
    until("No handlers for address second", first, "ask second");
    until("mine", first, "lock");
    assertEquals("7", first.does("get apples"));
    first.in().close();
    assertTrue(first.process().waitFor(20, TimeUnit.SECONDS));
    assertEquals(0, first.process().exitValue());
  }
}
