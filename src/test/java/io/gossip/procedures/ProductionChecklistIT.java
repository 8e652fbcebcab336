package io.gossip.procedures;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import examples.Shop;
import examples.Storefront;
import io.gossip.NoRetry;
import io.gossip.SpeedLimits;
import io.gossip.WrittenPage;
import io.gossip.harness.ManualCommands;
import io.gossip.harness.Processes;
import io.gossip.interop.InstalledProgram;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of each production example in one shell, with its configuration and
 * application. This build's class path replaces the Maven project.
 */
@NoRetry
class ProductionChecklistIT {
  private static final Pattern ORDER = Pattern.compile("(?m)^order (\\d+) on (shop-\\d)$");
  private static final Pattern LEAVE = Pattern.compile(".* - shop-1 is leaving the cluster\n");
  private static final String CLASS_PATH = "-cp 'target/classes:target/dependency/*'";
  private static final String MAIN = CLASS_PATH + " Shop";
  private static final int SLOW_START_SECONDS = 20;

  /** On a busy machine, an order can time out. It is then repeated, and can skip a number. */
  private static final String PROLOGUE =
      """
      set -e
      trap 'kill -9 $(jobs -p) 2>/dev/null || true' EXIT
      curl() { command curl --retry 10 --retry-all-errors "$@"; }
      gossip() { java -jar "$JAR" "$@"; }
      as_owner() {
        local file=$(curl -fsS http://$1:8081/api/v1/session | grep -o '"tokenFile":"[^"]*' | cut -d'"' -f4)
        curl -fsS -H "Authorization: Bearer $(cat "$file")" http://$1:8081/api/v1/$2
      }
      """;

  /** TLS 1.2 reports a missing client certificate during the handshake. */
  private static final String INSPECTION =
      """
      echo "$DATA_ID" > data-id
      as_owner 127.0.0.1 stats > stats.json
      connect() { openssl s_client -tls1_2 -connect 127.0.0.1:15701 "$@" </dev/null >/dev/null 2>&1; }
      connect -cert secrets/node.crt -key secrets/node.key
      if connect; then echo 'The event bus accepts a client without a certificate'; exit 1; fi
      """;

  /** Sends an event, and reads it with each kind of credentials and with none. */
  private static final String PRIVATE_EVENT =
      """
      gossip event chat private-line --web 127.0.0.2:8081
      SECONDS=0
      until as_owner 127.0.0.1 events > owner.json; grep -q chat owner.json; do [ $SECONDS -lt 60 ]; sleep 0.2; done
      curl -fsS -u admin:$(cut -d= -f2- logins.properties) http://127.0.0.1:8080/gossip/api/v1/events > admin.json
      curl -sS -o /dev/null -w '%{http_code}' http://127.0.0.1:8081/api/v1/events > anonymous
      """;

  /** The snapshot that follows adds a line to the audit log. */
  private static final String SAVE_LOG = "cp shop-1.log first.log\n";

  private static final String NEXT_LOG = "rm shop-1.log\n";

  /**
   * The node whose log is compared stops first, so that it logs no departures. The others stop once
   * they have noticed.
   */
  private static final String STOP =
      """
      nodes=($(jobs -p))
      kill ${nodes[0]}; wait ${nodes[0]} || true
      until as_owner 127.0.0.2 stats | grep '"tolerance"' >/dev/null; do sleep 0.2; done
      kill ${nodes[1]} ${nodes[2]}; wait
      """;

  /** Successive connections reach different verticle instances, each with its own list. */
  private static final String LISTS =
      """
      lists() {
        for instance in 1 2 3 4; do
          SECONDS=0
          until [ "$(curl -fsS http://127.0.0.1:8080/members)" = "[$1]" ]; do
            [ $SECONDS -lt 60 ] || { echo "The list did not become $1"; exit 1; }
            sleep 0.2
          done
        done
      }
      """;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  @BeforeEach
  void requirePrograms() throws InterruptedException {
    Stream.of("curl", "openssl").forEach(InstalledProgram::assume);
    // The page uses fixed ports.
    assumeTrue(
        InstalledProgram.succeeds("unshare", "-n", "ip", "link", "set", "lo", "up"),
        "network namespaces need root and iproute2");
  }

  @Test
  void threeEncryptedMembersFollowEachOtherAndMoveToTheManager() throws Exception {
    List<String> blocks = blocks("production");
    assertEquals(3, blocks.size(), "build, start and stop");
    String start =
        blocks.get(1).replace(CLASS_PATH, "").replace("Storefront", Storefront.class.getName());
    String all = "lists 'web-1, web-2, web-3'";
    String two = "wait $! || true; lists 'web-1, web-2'";
    String restart = start.replace("in 1 2 3", "in 3");
    String stop = "kill $(jobs -p); wait";

    String output =
        run(
            "conf/member",
            String.join(
                "\n",
                PROLOGUE + ManualLog.NETWORK + LISTS,
                blocks.get(0).replaceFirst("mvn .*", ""),
                start + all,
                "curl -fsS -u admin:$(cut -d= -f2- logins.properties) http://127.0.0.1:8080/gossip/api/v1/session > session.json",
                blocks.get(2) + two,
                "grep -hv 'INFO io.vertx.launcher' web-?.log > first.log",
                restart + all,
                PRIVATE_EVENT,
                "kill -9 $!; " + two,
                restart + all,
                stop,
                "export GOSSIP_SHARED_DATA=off", // The class path of the tests has MicroRaft.
                start.replace("-instances", "-cluster -instances") + all,
                "as_owner 127.0.0.1 cluster > cluster.json",
                "as_owner 127.0.0.1 film > film.json",
                stop));

    assertEquals("admin", new JsonObject(read("session.json")).getString("role"));
    String payload = Base64.getEncoder().encodeToString("private-line".getBytes(UTF_8));
    assertTrue(read("owner.json").contains(payload), read("owner.json"));
    assertTrue(read("admin.json").contains(payload), read("admin.json"));
    assertEquals("401", read("anonymous"));
    assertTrue(output.contains("gossip_members{"), output);
    assertTrue(read("data/1/keyring").contains(read("cluster.key").strip()));
    assertTrue(read("cluster.json").contains("web-3"), read("cluster.json"));
    String events =
        new JsonObject(read("film.json"))
            .getJsonArray("events").stream()
                .map(JsonObject.class::cast)
                .filter(event -> event.getJsonObject("member").getString("name").equals("web-3"))
                .map(event -> event.getString("type").replace("member-", ""))
                .collect(Collectors.joining(" "));
    assertTrue(events.matches("join .*update leave join .*failed alive .*"), events);
    ManualLog.assertNoWarning(read("first.log"));
  }

  @Test
  void threeEncryptedNodesKeepTheirDataWhenAllAreKilled() throws Exception {
    List<String> blocks = blocks("cluster-production");
    assertEquals(4, blocks.size(), "build, secrets, start and kill");
    assertTrue(blocks.get(2).contains(MAIN), blocks.get(2));
    String start =
        "SECONDS=0\n"
            + blocks.get(2).replace(MAIN, Shop.class.getName())
            + "echo $SECONDS >> start-seconds\n";

    String output =
        run(
            "conf/production",
            PROLOGUE
                + ManualLog.NETWORK
                + blocks.get(1)
                + start
                + SAVE_LOG
                + blocks.get(3)
                + NEXT_LOG
                + start
                + INSPECTION
                + STOP);

    var orders = ORDER.matcher(output).results().toList();
    List<Long> numbers = orders.stream().map(order -> Long.valueOf(order.group(1))).toList();
    assertEquals(6, numbers.size(), output);
    assertEquals(numbers.stream().sorted().distinct().toList(), numbers, output);
    assertTrue(orders.stream().anyMatch(order -> !order.group(2).equals("shop-1")), output);
    JsonObject stats = new JsonObject(read("stats.json"));
    assertEquals(
        read("data-id").strip(), stats.getJsonObject("voting").getValue("dataId").toString());
    assertEquals(1, stats.getJsonObject("gauges").getInteger("voting.durable"));
    assertTrue(read("data/1/keyring").contains(read("secrets/cluster.key").strip()));
    assertTrue(Files.size(folder.resolve("shop.snapshot")) > 0);
    assertLogs();
  }

  private void assertLogs() throws IOException {
    ManualLog manual = new ManualLog("cluster-production.adoc");
    String stopped = read("shop-1.log");
    assertEquals(1, LEAVE.matcher(stopped).results().count(), stopped);
    String restarted = LEAVE.matcher(stopped).replaceFirst("");
    int seconds = read("start-seconds").lines().mapToInt(Integer::parseInt).max().orElseThrow();
    SpeedLimits.assertWithin(SLOW_START_SECONDS * 1_000L, seconds * 1_000L, "The slower start");
    if (seconds > SLOW_START_SECONDS) {
      // With a fraction of a core each, nodes wait seconds for their first responses, and say so.
      manual.assertIncludedIn(read("first.log"), folder);
      manual.assertIncludedIn(restarted, folder);
      return;
    }
    manual.assertSame(read("first.log"), folder);
    manual.assertSame(restarted, folder);
    for (String log : List.of(read("shop-2.log"), read("shop-3.log"))) {
      ManualLog.assertNoWarning(log);
    }
  }

  private static List<String> blocks(String page) throws IOException {
    return ManualCommands.blocks(WrittenPage.file(page));
  }

  private String run(String resources, String script) throws IOException, InterruptedException {
    System.out.println("Node logs and directories: " + folder);
    ProcessBuilder builder =
        new ProcessBuilder("unshare", "-n", "bash", "-c", script)
            .directory(folder.toFile())
            .redirectOutput(folder.resolve("output").toFile());
    Stream<String> classPath =
        Stream.concat(
            Stream.of(resources),
            Stream.of(System.getProperty("java.class.path").split(File.pathSeparator)));
    List<String> entries =
        classPath.map(each -> Path.of(each).toAbsolutePath().toString()).toList();
    builder
        .environment()
        .putAll(
            Map.of(
                "JAR", Path.of("target/gossip.jar").toAbsolutePath().toString(),
                "CLASSPATH", String.join(File.pathSeparator, entries),
                "JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"));
    return Processes.runChecked(builder, 600);
  }

  private String read(String file) throws IOException {
    return Files.readString(folder.resolve(file));
  }
}
