package io.gossip.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import examples.App;
import examples.Shop;
import io.gossip.ChildJvm;
import io.gossip.NoRetry;
import io.gossip.harness.Processes;
import io.gossip.interop.InstalledProgram;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Real processes on platforms that drop UDP or put a proxy in front of every port. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@NoRetry
class PlatformsIT {
  private static final boolean LONG = Boolean.getBoolean("long");
  private static final String OVER_TCP = "packets-over-tcp";
  private static final List<String> THREE = List.of("a", "b", "c");
  private static final List<String> FIVE = List.of("a", "b", "c", "d", "e");

  /** A probe and a suspicion take about 6 s, so a false failure would occur in this time. */
  private static final long FAULT_MILLIS = LONG ? 30_000 : 8_000;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  private FaultyNetwork network;
  private Pods pods;

  private void create(List<String> hosts, Platform platform) throws Exception {
    network = Pods.network(hosts);
    pods = new Pods(network, hosts, folder);
    pods.runOn(platform);
  }

  @AfterEach
  void remove() throws IOException {
    if (pods != null) {
      pods.close();
      network.close();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"NO_UDP", "SIDECAR", "SIDECAR_NO_UDP"})
  void theReadmeExampleReportsThreeJoinsAndOneFailure(Platform platform) throws Exception {
    create(List.of("a"), platform);
    List<String> ports = List.of("7946", "7947", "7948");
    for (String port : ports) {
      ProcessBuilder app = ChildJvm.process("-cp", ChildJvm.classPath(), App.class.getName(), port);
      pods.start("a", port, app.redirectOutput(folder.resolve(port).toFile()));
      Pods.await(port + " has started", () -> !events(port, "member-join").isEmpty());
    }
    for (String port : ports) {
      Pods.await(port + " prints three joins", () -> events(port, "member-join").size() == 3);
    }

    pods.process("7948").destroyForcibly();

    for (String port : ports.subList(0, 2)) {
      Pods.await(port + " prints a failure", () -> !events(port, "member-failed").isEmpty());
      assertThat(events(port, "member-failed")).singleElement().asString().contains("-7948\"");
    }
  }

  private List<String> events(String port, String type) throws IOException {
    return Files.readAllLines(folder.resolve(port)).stream()
        .filter(line -> line.contains("\"type\":\"" + type + "\""))
        .toList();
  }

  @ParameterizedTest
  @EnumSource(names = {"NO_UDP", "SIDECAR", "SIDECAR_NO_UDP"})
  void theProductionExampleTakesEveryOrderOnceItIsReady(Platform platform) throws Exception {
    create(THREE, platform);
    createSecrets();
    for (String host : THREE) {
      startShop(host);
    }
    int orders = 0;
    for (String host : THREE) {
      Pods.await(host + " is ready", () -> isReady(host));
      for (int i = 0; i < 10; i++) {
        assertThat(pods.http("POST", host, 8080, "/orders")).startsWith("order " + ++orders + " ");
      }
    }
    for (String host : THREE) {
      Pods.await(
          "a sends an order to " + host,
          () -> pods.http("POST", "a", 8080, "/orders").endsWith(" on " + host + "\n"));
    }
    awaitTransport(platform.udp);
  }

  /** Runs the commands of the manual. */
  private void createSecrets() throws Exception {
    InstalledProgram.assume("openssl");
    String commands =
        Pattern.compile("(?ms)^mkdir -m 700 secrets$.*?(?=^----$)")
            .matcher(Files.readString(Path.of("src/main/asciidoc/cluster-production.adoc")))
            .results()
            .findFirst()
            .orElseThrow()
            .group();
    String gossip = "gossip() { java -jar \"$0\" \"$@\"; }\n";
    String jar = Path.of("target/gossip.jar").toAbsolutePath().toString();
    ProcessBuilder shell = new ProcessBuilder("bash", "-ec", gossip + commands, jar);
    Processes.Result result = Processes.run(shell.directory(folder.toFile()), 120);
    assertEquals(0, result.exitCode(), result.output());
  }

  private void startShop(String host) throws IOException {
    String classPath =
        ChildJvm.classPath() + File.pathSeparator + Path.of("conf/production").toAbsolutePath();
    ProcessBuilder shop = ChildJvm.process("-Xmx1g", "-cp", classPath, Shop.class.getName());
    shop.environment()
        .putAll(
            Map.of(
                "NODE_NAME",
                host,
                "NODE_ADDRESS",
                network.address(host),
                "DATA_DIR",
                "data/" + host,
                "SEEDS",
                THREE.stream().map(network::address).collect(Collectors.joining(",")),
                "CLUSTER_KEY",
                Files.readString(folder.resolve("secrets/cluster.key")).strip(),
                "TLS_DIR",
                "secrets"));
    pods.start(host, host, shop);
  }

  private boolean isReady(String host) {
    try {
      pods.http("GET", host, 8080, "/ready");
      return true;
    } catch (IOException notYet) {
      return false;
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"NO_UDP", "SIDECAR", "SIDECAR_NO_UDP"})
  void aNewNodeReachesAllOthersAsSoonAsItIsReady(Platform platform) throws Exception {
    create(FIVE, platform);
    List<String> first = FIVE.subList(0, 4);
    for (String host : first) {
      pods.startNode(host);
    }
    for (String host : first) {
      pods.report(host);
    }
    startLoad(first);

    pods.startNode("e");
    pods.command("e", "load " + String.join(" ", FIVE));
    for (String host : first) {
      pods.command(host, "request e");
    }

    awaitTransport(platform.udp);
    assertNothingFailed();
  }

  @ParameterizedTest
  @EnumSource(names = {"PLAIN", "SIDECAR"})
  void nothingFailsWhileUdpIsDroppedAndRestored(Platform platform) throws Exception {
    List<String> all = LONG ? FIVE : THREE;
    create(all, platform);
    for (String host : all) {
      pods.startNode(host);
    }
    for (String host : all) {
      pods.command(host, "warm-up"); // The first call creates the Raft group.
    }
    startLoad(all);

    network.deafen(all, all, "udp");
    endureAndRestore("everywhere");
    if (LONG) {
      List<String> one = all.subList(0, 1);
      List<String> others = all.subList(1, all.size());
      network.deafen(one, others, "udp");
      endureAndRestore("to-one");
      network.deafen(others, one, "udp");
      endureAndRestore("from-one");
      network.deafen(one, others, "udp");
      network.deafen(others, one, "udp");
      endureAndRestore("to-and-from-one");
    }
    assertNothingFailed();
  }

  private void endureAndRestore(String fault) throws Exception {
    Thread.sleep(FAULT_MILLIS);
    for (String origin : pods.hosts.subList(0, 2)) {
      String news = fault + "-" + origin;
      pods.command(origin, "tag " + news);
      pods.command(origin, "consume " + news);
      for (String host : pods.hosts) {
        pods.command(host, "request " + news);
        pods.awaitTime(host, "taggedAt", news);
      }
    }
    Pods.await("a reports that it uses TCP", () -> pods.findings("a").contains(OVER_TCP));
    network.heal();
    awaitTransport(true);
  }

  /** Its host closes and then refuses connections, as it does when a process has crashed. */
  @ParameterizedTest
  @EnumSource(names = {"SIDECAR", "SIDECAR_NO_UDP"})
  void noMemberFailsWhenASidecarRestarts(Platform platform) throws Exception {
    create(FIVE, platform);
    for (String host : FIVE) {
      pods.startNode(host);
    }
    pods.awaitReady();
    awaitTransport(platform.udp);

    pods.sidecar("c").kill();
    Thread.sleep(2_000);
    pods.sidecar("c").start();
    Thread.sleep(FAULT_MILLIS);

    for (String host : FIVE) {
      pods.command(host, "request c");
    }
    assertNothingFailed();
  }

  /** Datagrams wait in the socket of a paused process, but a link gives up its packets. */
  @ParameterizedTest
  @EnumSource(names = {"PLAIN", "NO_UDP"})
  void aMemberSurvivesPausesThatAreShorterThanASuspicion(Platform platform) throws Exception {
    // A slow machine lengthens the pause beyond the suspicion.
    assumeTrue(LONG, "needs ./mvnw verify -Dlong");
    create(FIVE, platform);
    for (String host : FIVE) {
      pods.startNode(host);
    }
    pods.awaitReady();
    startLoad(FIVE);
    awaitTransport(platform.udp);

    for (String host : FIVE.subList(2, 5)) {
      pods.signal(host, "STOP");
      Thread.sleep(3_500);
      pods.signal(host, "CONT");
      Thread.sleep(8_000);
    }
    assertNothingFailed();
  }

  private void startLoad(List<String> hosts) throws IOException {
    for (String host : hosts) {
      pods.command(host, "load " + String.join(" ", hosts));
    }
  }

  private void awaitTransport(boolean udp) throws Exception {
    for (String host : pods.hosts) {
      Pods.await(
          host + " uses " + (udp ? "UDP" : "TCP"),
          () -> pods.findings(host).contains(OVER_TCP) != udp);
      assertThat(pods.findings(host)).as(host).doesNotContain("udp-blocked", "tcp-blocked");
    }
  }

  private void assertNothingFailed() throws Exception {
    for (String host : pods.hosts) {
      pods.command(host, "rest");
      Pods.await(host + " has all replies", () -> pods.report(host).getInteger("pending") == 0);
      JsonObject report = pods.report(host);
      assertThat(report.getJsonObject("failedAt").fieldNames()).as("failed at " + host).isEmpty();
      assertThat(report.getJsonArray("errors")).as("errors of " + host).isEmpty();
      assertThat(report.getInteger("succeeded")).isPositive();
      System.out.println(host + ": " + report.getInteger("succeeded") + " calls, none failed");
    }
  }
}
