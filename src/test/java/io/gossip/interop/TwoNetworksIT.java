package io.gossip.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.Owner;
import io.gossip.cli.Jar;
import io.gossip.cli.NetworkNamespaces;
import io.gossip.harness.Poll;
import io.gossip.harness.Processes;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Hosts whose seeds are in 10.42.0.0/24, and whose default route is in 10.43.0.0/24. Each test
 * decides what a firewall drops in the latter.
 */
@Timeout(300)
class TwoNetworksIT {
  private static final int PATIENCE_SECONDS = 60;
  private static final String SEED = "--join=10.42.0.1";
  private static final String EVERYTHING = "ip daddr 10.43.0.0/24 drop";
  private static final String NOTHING = "";

  /** Longer than it takes to declare an unreachable member failed. */
  private static final int QUIET_SECONDS = 12;

  @TempDir private Path folder;
  private final Map<String, Process> processes = new LinkedHashMap<>();
  private NetworkNamespaces hosts;

  @BeforeEach
  void connect() throws Exception {
    String problem = NetworkNamespaces.problem();
    assumeTrue(problem.isEmpty(), "network namespaces need root and iproute2: " + problem);
    InstalledProgram.assume("nft");
    InstalledProgram.assume("curl");
    hosts = new NetworkNamespaces();
  }

  @AfterEach
  void close() throws Exception {
    processes.values().forEach(Processes::kill);
    if (hosts != null) {
      hosts.close();
    }
  }

  @Test
  void membersMoveToTheNetworkOfTheirSeedBeforeAnyIsDeclaredFailed() throws Exception {
    for (int i = 1; i <= 3; i++) {
      host(i, EVERYTHING);
      agent(i, SEED);
    }
    assertStableAt("10.42.0.", 3);
  }

  @Test
  void aSerfSeedIsToldOnlyTheAddressThatItReaches() throws Exception {
    host(1, EVERYTHING);
    host(2, EVERYTHING);
    start(1, SerfProgram.process(List.of("agent", "-node=h1", "-bind=10.42.0.1")));
    await(() -> log(1), log -> log.contains("Serf agent running"));
    agent(2, SEED);
    await(() -> log(1), log -> log.contains("EventMemberJoin: h2"));
    assertThat(log(1)).contains("EventMemberJoin: h2 10.42.0.2").doesNotContain("10.43.0.2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        NOTHING,
        "ip daddr 10.43.0.0/24 meta l4proto udp drop",
        "ip saddr 10.43.0.1 ip daddr 10.43.0.3 drop"
      })
  void aClusterThatWorksKeepsItsAddresses(String dropped) throws Exception {
    for (int i = 1; i <= 3; i++) {
      host(i, dropped);
      agent(i, SEED);
      int size = i;
      await(() -> get(1, "/api/v1/members"), list -> count("\"alive\"", list) >= size);
    }
    assertStableAt("10.43.0.", 3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"host", "advertiseHost"})
  void aConfiguredAddressStaysAndIsReportedUntilMembersReachIt(String option) throws Exception {
    host(1, NOTHING);
    host(2, EVERYTHING);
    agent(1, "--advertise=10.42.0.1");
    agent(2, SEED, option.equals("host") ? "--bind=10.43.0.2" : "--advertise=10.43.0.2");
    String health = await(() -> get(2, "/api/v1/health"), all -> all.contains("\"address\""));
    assertThat(health).contains("address 10.43.0.2:7946", "Set " + option + " to 10.42.0.2");
    assertThat(log(2)).doesNotContain("Advertising");
    assertThat(new JsonObject(get(2, "/health/ready")).getString("reason", ""))
        .doesNotContain("address");

    run(2, "nft", "flush", "ruleset");
    await(() -> get(2, "/api/v1/health"), all -> !all.contains("\"address\""));
  }

  @Test
  void aLoopbackAddressIsTheReasonNotToBeReadyOnlyBesideASeedOnAnotherHost() throws Exception {
    host(1, NOTHING);
    host(2, NOTHING);
    agent(1, "--bind=127.0.1.1", "--join=127.0.1.1", "--join=10.43.0.1:7000");
    agent(2, "--bind=127.0.1.1", "--join=127.0.1.1", SEED);
    await(() -> get(1, "/health/ready"), reply -> reply.contains("UP"));
    assertThat(get(2, "/health/ready")).contains("loopback address 127.0.1.1", "Set host to");
  }

  @Test
  void membersOnLoopbackThatHaveMetAreReadyDespiteASeedOnAnotherHost() throws Exception {
    host(1, NOTHING);
    agent(1, "--bind=127.0.0.1", "--join=127.0.0.1", "--join=10.42.0.2");
    await(() -> get(1, "/health/ready"), reply -> reply.contains("loopback address 127.0.0.1"));
    String[] second = {
      "--name=second", "--bind=127.0.0.2", "--join=127.0.0.1", "--web=off", "--db=none"
    };
    ProcessBuilder program = Jar.process(folder, "agent", second);
    program.redirectErrorStream(true).redirectOutput(folder.resolve("second.log").toFile());
    processes.put("second", Processes.start(hosts.on("h1", program)));
    await(() -> get(1, "/health/ready"), reply -> reply.contains("UP"));
    assertThat(get(1, "/api/v1/health")).as(this::logs).doesNotContain("\"address\"");
  }

  private void assertStableAt(String network, int size) throws Exception {
    for (int i = 1; i <= size; i++) {
      int host = i;
      await(() -> get(host, "/api/v1/members"), list -> count('"' + network, list) >= size);
    }
    Thread.sleep(QUIET_SECONDS * 1_000L);
    for (int i = 1; i <= size; i++) {
      assertThat(count('"' + network, get(i, "/api/v1/members"))).isGreaterThanOrEqualTo(size);
      assertThat(get(i, "/api/v1/events"))
          .as(this::logs)
          .contains("member-join")
          .doesNotContain("member-failed");
      assertThat(get(i, "/api/v1/health")).as(this::logs).doesNotContain("\"address\"");
    }
  }

  private static long count(String text, String in) {
    return Pattern.compile(Pattern.quote(text)).matcher(in).results().count();
  }

  private void host(int number, String dropped) throws Exception {
    String name = "h" + number;
    hosts.host(name);
    hosts.addAddress(name, "10.42.0." + number + "/24");
    hosts.addAddress(name, "10.43.0." + number + "/24");
    run(number, "ip", "route", "add", "default", "via", "10.43.0.254");
    run(
        number,
        "nft",
        "table ip host { chain input { type filter hook input priority 0; iif lo accept; %s; }; }"
            .formatted(dropped.isEmpty() ? "accept" : dropped));
  }

  private void agent(int number, String... options) throws Exception {
    List<String> all = new ArrayList<>(List.of("--name=h" + number, "--web=127.0.0.1:8080"));
    all.add("--encrypt=none");
    all.add("--db=h" + number + ".db");
    all.addAll(List.of(options));
    start(number, Jar.process(folder, "agent", all.toArray(String[]::new)));
    await(() -> get(number, "/health/live"), reply -> reply.contains("{"));
  }

  private void start(int number, ProcessBuilder program) throws IOException {
    String name = "h" + number;
    program.redirectErrorStream(true).redirectOutput(folder.resolve(name + ".log").toFile());
    processes.put(name, Processes.start(hosts.on(name, program)));
  }

  private void run(int number, String... command) throws Exception {
    Processes.runChecked(hosts.on("h" + number, new ProcessBuilder(command)), PATIENCE_SECONDS);
  }

  private String get(int number, String path) throws Exception {
    ProcessBuilder curl = Owner.curl("curl", "http://127.0.0.1:8080" + path);
    return Processes.run(hosts.on("h" + number, curl), PATIENCE_SECONDS).output();
  }

  private String await(Callable<String> question, Predicate<String> fits) throws Exception {
    return new Poll(Duration.ofSeconds(PATIENCE_SECONDS), 200)
        .untilValue("the expected answer", question, fits, this::logs);
  }

  private String log(int number) throws IOException {
    return Files.readString(folder.resolve("h" + number + ".log"));
  }

  private String logs() {
    StringBuilder logs = new StringBuilder();
    for (String name : processes.keySet()) {
      try {
        logs.append("\n").append(Files.readString(folder.resolve(name + ".log")));
      } catch (IOException e) {
        logs.append("\n").append(e);
      }
    }
    return logs.toString();
  }
}
