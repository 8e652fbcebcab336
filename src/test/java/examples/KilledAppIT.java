package examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.ChildJvm;
import io.gossip.Owner;
import io.gossip.harness.Poll;
import io.gossip.harness.Processes;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows Getting started without a shell or signals, so that it also runs on Windows. */
class KilledAppIT {
  private static final Poll POLL = new Poll(Duration.ofMinutes(2), 100);

  private final List<Process> processes = new ArrayList<>();
  @TempDir private Path folder;

  @AfterEach
  void stop() {
    processes.forEach(Processes::kill);
  }

  @Test
  void aKilledMemberIsDetectedAndRestartsFromItsStore() throws Exception {
    assumeTrue(
        NetworkInterface.networkInterfaces()
            .flatMap(NetworkInterface::inetAddresses)
            .allMatch(InetAddress::isLoopbackAddress),
        "the example uses fixed ports, so it needs a network namespace");
    start(7946);
    Process second = start(7947);
    awaitEvent(7946, "member-join", 7947);
    awaitEvent(7947, "member-join", 7946);
    POLL.until("the stored join", () -> page("8947/api/v1/history").contains("7946"), () -> "");

    Processes.kill(second);
    awaitEvent(7946, "member-failed", 7947);
    start(7947);
    awaitEvent(7946, "member-alive", 7947);

    POLL.until("the dashboard", () -> page("8947/").contains("<html"), () -> "");
    assertThat(page("8947/api/v1/history")).contains("(this peer) restarted");
  }

  private Process start(int port) throws IOException {
    String classPath =
        System.getProperty("gossip.jar")
            + File.pathSeparator
            + Path.of("target/test-classes").toAbsolutePath();
    Process process =
        Processes.start(
            ChildJvm.process("-cp", classPath, App.class.getName(), String.valueOf(port))
                .directory(folder.toFile())
                .redirectOutput(folder.resolve(port + ".out").toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD));
    processes.add(process);
    return process;
  }

  private void awaitEvent(int observer, String type, int member) throws InterruptedException {
    POLL.until(
        type + " of " + member + " at " + observer,
        () ->
            events(observer).stream()
                .filter(event -> event.getString("type").equals(type))
                .anyMatch(event -> event.getJsonObject("member").getInteger("port") == member),
        () -> "");
  }

  /** Leaves out a line that is still being written. */
  private List<JsonObject> events(int port) throws IOException {
    String text = Files.readString(folder.resolve(port + ".out"), StandardCharsets.ISO_8859_1);
    return text.substring(0, text.lastIndexOf('\n') + 1).lines().map(JsonObject::new).toList();
  }

  private static String page(String portAndPath) throws IOException {
    URI url = URI.create("http://127.0.0.1:" + portAndPath);
    var http = url.toURL().openConnection(Proxy.NO_PROXY);
    http.setReadTimeout(30_000);
    http.setRequestProperty("authorization", Owner.authorization(url.resolve("/api/").toString()));
    try (InputStream in = http.getInputStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
