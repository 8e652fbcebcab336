package io.gossip.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.harness.Processes;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(90)
class DemoIT {
  @TempDir private Path folder;

  @Test
  void showsFiveAliveMembersAndLeavesNothingBehind() throws Exception {
    ProcessBuilder builder = Jar.process(folder, "demo", "--web", "127.0.0.1:0");
    builder.command().add(1, "-Djava.io.tmpdir=" + folder);
    Process demo = Processes.start(builder.redirectError(ProcessBuilder.Redirect.DISCARD));
    try (BufferedReader out = demo.inputReader()) {
      assertEquals("starting 5 peers on this machine", out.readLine());
      String url = out.readLine().replace("dashboard ", "");
      while (alive(url) < 5) {
        assertTrue(demo.isAlive(), "the demo runs until all are alive");
      }
      assertEquals("all peers started; press Ctrl-C to stop the demo", out.readLine());
      demo.destroy();
      Processes.awaitExit(demo, 10, "ends when it is told to");
    } finally {
      demo.destroyForcibly();
    }
    try (Stream<Path> left = Files.list(folder)) {
      assertEquals(0, left.filter(file -> file.toString().contains("gossip-demo")).count());
    }
  }

  @Test
  void clusteredDemoFillsTheClusterPageAndLeavesNothingBehind() throws Exception {
    ProcessBuilder builder =
        Jar.process(folder, "demo", "--clustered", "--peers", "3", "--web", "127.0.0.1:0");
    builder.command().add(1, "-Djava.io.tmpdir=" + folder);
    Process demo = Processes.start(builder.redirectError(ProcessBuilder.Redirect.DISCARD));
    try (BufferedReader out = demo.inputReader()) {
      assertEquals("starting 3 clustered nodes on this machine", out.readLine());
      String url = out.readLine().replace("dashboard ", "") + "/api/v1/cluster";
      assertEquals("all nodes started; press Ctrl-C to stop the demo", out.readLine());
      List<String> names = List.of("sessions", "visits", "billing-run", "orders.place");
      while (!names.stream().allMatch(get(url).body()::contains)) {
        assertFalse(demo.waitFor(200, TimeUnit.MILLISECONDS), "the demo keeps running");
      }
      demo.destroy();
      Processes.awaitExit(demo, 30, "ends when it is told to");
    } finally {
      demo.destroyForcibly();
    }
    try (Stream<Path> left = Files.list(folder)) {
      assertEquals(0, left.filter(file -> file.toString().contains("gossip-demo")).count());
    }
  }

  @Test
  void saysHowToChooseAnotherPortWhenItIsTaken() throws Exception {
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String web = "127.0.0.1:" + other.getLocalPort();
      Console demo = Jar.run(folder, "demo", "--web", web);
      assertEquals(1, demo.exit());
      assertEquals(1, demo.err().lines().count(), demo.err());
      assertTrue(
          demo.err().contains(web + ": the address is in use or not local; try --web"), demo.err());
    }
  }

  private static HttpResponse<String> get(String url) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url)).timeout(Duration.ofSeconds(20)).build();
    return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
  }

  private static long alive(String url) throws Exception {
    HttpResponse<String> answer = get(url + "/api/v1/members");
    if (answer.statusCode() != 200) {
      return 0; // the first peer has not started yet
    }
    return new JsonObject(answer.body())
        .getJsonArray("members").stream()
            .filter(member -> "alive".equals(((JsonObject) member).getString("state")))
            .count();
  }
}
