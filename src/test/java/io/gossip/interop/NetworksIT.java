package io.gossip.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.ChildJvm;
import io.gossip.cli.Jar;
import io.gossip.cli.NetworkNamespaces;
import io.gossip.harness.Poll;
import io.gossip.harness.Processes;
import io.gossip.node.LoopbackDns;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The default options on different networks, beside a Serf agent. Each host is a network namespace
 * without a default route. The test prints how long each crash took to detect.
 */
@Timeout(420)
class NetworksIT {
  private static final int PATIENCE_SECONDS = 150;
  private static final String NAME_SERVER = "fd42::53";
  private static final String CLUSTER_DOMAIN = "shop.svc.cluster.test";

  @TempDir private Path folder;
  private final List<Process> processes = new ArrayList<>();
  private NetworkNamespaces hosts;
  private Vertx vertx;

  @BeforeEach
  void connect() throws Exception {
    String problem = NetworkNamespaces.problem();
    assumeTrue(problem.isEmpty(), "network namespaces need root and iproute2: " + problem);
    assumeTrue(Files.exists(Path.of("/proc/net/if_inet6")), "the kernel has no IPv6");
    SerfProgram.path();
    hosts = new NetworkNamespaces();
    Files.writeString(
        folder.resolve("resolv.conf"),
        "nameserver %s\nsearch other.test %s\noptions ndots:5 timeout:1 attempts:1\n"
            .formatted(NAME_SERVER, CLUSTER_DOMAIN));
  }

  @AfterEach
  void close() throws Exception {
    processes.forEach(Processes::kill);
    if (vertx != null) {
      vertx.close().await(10, TimeUnit.SECONDS);
    }
    if (hosts != null) {
      hosts.close();
    }
  }

  /** The pod has the settings of the Kubernetes manifest, and a short SRV name as its seed. */
  @Test
  void ipv6Only() throws Exception {
    String curl = InstalledProgram.assume("curl").toString();
    hosts.connect(NAME_SERVER + "/64");
    vertx = Vertx.vertx();
    new LoopbackDns(vertx, NAME_SERVER, 53)
        .service("_gossip._tcp.gossip." + CLUSTER_DOMAIN, "a." + CLUSTER_DOMAIN, 7946)
        .host("a." + CLUSTER_DOMAIN, "fd42::1");
    host("a", "fd42::1/64");
    host("b", "fd42::2/64");
    host("pod", "fd42::3/64");
    host("serf", "fd42::9/64");
    Member a = new Member("example", "a", "fd42::1");
    Member b = new Member("example", "b", "fd42::1");
    ProcessBuilder pod =
        gossip(
            "agent",
            "--config=" + Path.of("conf/kubernetes.json").toAbsolutePath(),
            "--encrypt=none",
            "--db=pod.db",
            "--join=_gossip._tcp.gossip");
    pod.environment().put("GOSSIP_NAME", "pod");
    pod.environment().put("GOSSIP_ADVERTISE", "fd42::3");
    pod.environment()
        .put("GOSSIP_WEB_OPTIONS", "{\"reading\": \"open\"}"); // Another host reads it.
    start("pod", pod);
    serf("[fd42::1]:7946");
    awaitMembers(
        List.of(a, b),
        "a [fd42::1]:7946",
        "b [fd42::2]:7946",
        "pod [fd42::3]:7946",
        "serf [fd42::9]:7946");

    assertEventsAreDelivered(a, b);
    await(
        () -> run("a", new ProcessBuilder(curl, "-gs", "http://[fd42::3]:8080/api/v1/events")),
        events -> events.contains("from-serf") && events.contains("from-b"));
    await(
        () -> run("a", gossip("doctor", "--peer=[fd42::3]:7946", "--web=[fd42::3]:8080")),
        report -> !report.contains("FAIL") && report.contains("udp-back"));
    assertCrashIsDetected("IPv6 only", a, b);
  }

  /** Member b joins over IPv6, so it advertises that version. */
  @Test
  void dualStack() throws Exception {
    host("a", "10.42.0.1/24", "fd42::1/64");
    host("b", "10.42.0.2/24", "fd42::2/64");
    host("serf", "10.42.0.9/24", "fd42::9/64");
    Member a = new Member("example", "a", "10.42.0.1");
    Member b = new Member("example", "b", "fd42::1");
    serf("10.42.0.1");
    awaitMembers(List.of(a, b), "a 10.42.0.1:7946", "b [fd42::2]:7946", "serf 10.42.0.9:7946");
    assertEventsAreDelivered(a, b);
    assertCrashIsDetected("dual stack", a, b);
  }

  /** The seed's host has no IPv6 at all. */
  @Test
  void lateNetwork() throws Exception {
    host("a", "10.42.0.1/24");
    run("a", new ProcessBuilder("sh", "-c", "echo 1 >/proc/sys/net/ipv6/conf/all/disable_ipv6"));
    host("b");
    host("serf", "10.42.0.9/24");
    Member a = new Member("example", "a", "10.42.0.1");
    Member b = new Member("example", "b", "10.42.0.1");
    serf("10.42.0.1");
    b.await("notReady", reason -> reason.contains("no address other than loopback"));

    hosts.addAddress("b", "10.42.0.2/24");
    awaitMembers(List.of(a, b), "a 10.42.0.1:7946", "b 10.42.0.2:7946", "serf 10.42.0.9:7946");
    assertFalse(log("a").contains("127.0.0.1:7946"), log("a"));
    assertEventsAreDelivered(a, b);
    assertCrashIsDetected("late network", a, b);
  }

  /** As keepalived adds them, and with the setting that it needs. */
  @Test
  void floatingAddressesAreNotAdvertisedAndALossIsNoticed() throws Exception {
    host("a", "10.42.0.1/24", "10.42.0.100/32", "10.42.0.101/24");
    run("a", new ProcessBuilder("sh", "-c", "echo 1 >/proc/sys/net/ipv4/ip_nonlocal_bind"));
    Member a = new Member("example", "a", "10.42.0.1");
    assertEquals("[a 10.42.0.1:7946 alive]", a.await("members", all -> all.contains("alive")));

    hosts.removeAddresses("a");
    a.await("notReady", reason -> reason.contains("no longer has the advertised address"));
  }

  @Test
  void addressChange() throws Exception {
    host("a", "10.42.0.1/24");
    host("b", "10.42.0.2/24");
    host("serf", "10.42.0.9/24");
    Member a = new Member("example", "a", "10.42.0.1");
    Member b = new Member("example", "b", "10.42.0.1");
    // Serf accepts the new address once it has forgotten the old one, which this profile halves.
    serf("10.42.0.1", "-profile=local");
    awaitMembers(List.of(a, b), "a 10.42.0.1:7946", "b 10.42.0.2:7946", "serf 10.42.0.9:7946");

    hosts.removeAddresses("b");
    b.await(
        "notReady", reason -> reason.contains("no longer has the advertised address 10.42.0.2"));
    hosts.addAddress("b", "10.42.0.22/24");
    long changed = System.nanoTime();
    a.await("members", members -> members.contains("b 10.42.0.22:7946 alive"));
    long acceptedByPeer = System.nanoTime();
    String failures = a.ask("failures b");
    awaitMembers(List.of(a, b), "a 10.42.0.1:7946", "b 10.42.0.22:7946", "serf 10.42.0.9:7946");
    System.out.printf(
        "address change: accepted by the peer after %d ms, by Serf after %d ms%n",
        (acceptedByPeer - changed) / 1_000_000, (System.nanoTime() - changed) / 1_000_000);

    assertEquals(failures, a.ask("failures b"), "the member must not flap");
    assertEquals("0", a.ask("conflicts"));
    assertEquals("0", b.ask("conflicts"));
    assertEventsAreDelivered(a, b);
    assertCrashIsDetected("address change", a, b);
  }

  @Test
  void clusteredNodesOnIpv6OnlyFollowAnAddressChange() throws Exception {
    List<Member> nodes = new ArrayList<>();
    for (int i = 1; i <= 3; i++) {
      host("n" + i, "fd42::" + i + "/64");
      nodes.add(new Member("clustered", "n" + i, "fd42::1"));
    }
    assertClusterWorks(nodes, "before");

    hosts.removeAddresses("n2");
    nodes.get(1).await("ready", "false"::equals);
    hosts.addAddress("n2", "fd42::22/64");
    assertClusterWorks(nodes, "after");
  }

  @Test
  void anAddressThatTheSocketCannotServeIsAnError() throws Exception {
    host("a", "10.42.0.1/24", "fd42::1/64");
    ProcessBuilder agent =
        gossip(
            "agent",
            "--name=a",
            "--db=none",
            "--encrypt=none",
            "--bind=10.42.0.1:7946",
            "--advertise=fd42::1");
    Processes.Result result = Processes.run(on("a", agent), PATIENCE_SECONDS);
    assertNotEquals(0, result.exitCode());
    assertTrue(
        result.output().contains("was fd42::1: the peer listens only on 10.42.0.1"),
        result.output());
  }

  private static void assertClusterWorks(List<Member> nodes, String value) throws Exception {
    for (Member node : nodes) {
      node.await("ready", "true"::equals);
    }
    nodes.get(1).await("put " + value, "stored"::equals);
    for (Member node : nodes) {
      node.await("get", value::equals);
      for (Member other : nodes) {
        node.await("request " + other.name, ("reply of " + other.name)::equals);
      }
    }
  }

  /** Waits until the members are ready, and they and the Serf agent list exactly these as alive. */
  private void awaitMembers(List<Member> members, String... expected) throws Exception {
    List<String> alive = List.of(expected).stream().map(each -> each + " alive").toList();
    await(
        () -> run("serf", SerfProgram.process(List.of("members"))),
        table ->
            table
                    .replaceAll(" +", " ")
                    .lines()
                    .filter(line -> alive.stream().anyMatch(line::startsWith))
                    .count()
                == alive.size());
    for (Member member : members) {
      member.await("members", alive.toString()::equals);
      member.await("notReady", String::isEmpty);
    }
  }

  private void assertEventsAreDelivered(Member a, Member b) throws Exception {
    assertEquals("sent", b.ask("event from-b"));
    run("serf", SerfProgram.process(List.of("event", "-coalesce=false", "from-serf")));
    a.await("events", events -> events.contains("from-b") && events.contains("from-serf"));
    b.await("events", events -> events.contains("from-serf"));
    await(() -> log("serf"), log -> log.contains("user-event: from-b"));
  }

  /** A crash is detected without a suspicion timeout if the port is seen to refuse connections. */
  private static void assertCrashIsDetected(String network, Member survivor, Member victim)
      throws Exception {
    survivor.await("problems", String::isEmpty);
    survivor.await("monitored", names -> names.contains(victim.name));
    String command = "failures " + victim.name;
    int before = new JsonArray(survivor.ask(command)).size();
    long killed = System.currentTimeMillis();
    victim.process.destroyForcibly();
    JsonObject failure =
        new JsonArray(survivor.await(command, all -> new JsonArray(all).size() > before))
            .getJsonObject(before);
    System.out.printf("%s: crash detected after %d ms%n", network, failure.getLong("at") - killed);
    // An overloaded survivor waits for the suspicion, and another peer may declare it first.
    JsonObject evidence = failure.getJsonObject("evidence");
    assertTrue(
        evidence.encode().contains("\"refused\"") || !evidence.containsKey("accusation"),
        failure.encode());
  }

  private void host(String name, String... addresses) throws Exception {
    hosts.host(name);
    for (String address : addresses) {
      hosts.addAddress(name, address);
    }
  }

  private void serf(String seed, String... options) throws IOException {
    List<String> arguments =
        new ArrayList<>(
            List.of("agent", "-node=serf", "-retry-join=" + seed, "-retry-interval=1s"));
    arguments.addAll(List.of(options));
    start("serf", SerfProgram.process(arguments));
  }

  private ProcessBuilder gossip(String command, String... options) {
    return Jar.process(folder, command, options);
  }

  /** The host has its own mount namespace, in which only the test's name server is known. */
  private ProcessBuilder on(String host, ProcessBuilder program) {
    List<String> line =
        new ArrayList<>(
            List.of("sh", "-c", "mount --bind resolv.conf /etc/resolv.conf && exec \"$@\"", "sh"));
    line.addAll(program.command());
    return hosts.on(host, program.command(line).directory(folder.toFile()));
  }

  private void start(String host, ProcessBuilder program) throws IOException {
    processes.add(
        Processes.start(
            on(host, program).redirectErrorStream(true).redirectOutput(logFile(host).toFile())));
  }

  private String run(String host, ProcessBuilder program) throws Exception {
    return Processes.run(on(host, program), PATIENCE_SECONDS).output();
  }

  private Path logFile(String host) {
    return folder.resolve(host + ".log");
  }

  private String log(String host) throws IOException {
    return Files.readString(logFile(host));
  }

  private String await(Callable<String> question, Predicate<String> fits) throws Exception {
    return new Poll(Duration.ofSeconds(PATIENCE_SECONDS), 200)
        .untilValue("the expected answer", question, fits, this::logs);
  }

  private String logs() throws IOException {
    StringBuilder logs = new StringBuilder();
    try (var files = Files.newDirectoryStream(folder, "*.log")) {
      for (Path file : files) {
        logs.append("\n").append(file.getFileName()).append(":\n").append(Files.readString(file));
      }
    }
    return logs.toString();
  }

  /** A {@link NetworkMember} on the host of the same name. */
  private final class Member {
    final String name;
    final Process process;

    Member(String kind, String name, String seed) throws IOException {
      this.name = name;
      ProcessBuilder java =
          ChildJvm.process(
              "-Dorg.slf4j.simpleLogger.defaultLogLevel=info",
              "-cp",
              ChildJvm.classPath(),
              NetworkMember.class.getName(),
              kind,
              name,
              seed);
      process = Processes.start(on(name, java).redirectError(logFile(name).toFile()));
      processes.add(process);
    }

    String ask(String command) throws IOException {
      process.outputWriter().append(command).append('\n').flush();
      String answer = process.inputReader().readLine();
      return answer == null ? fail(name + " has exited" + logs()) : answer;
    }

    String await(String command, Predicate<String> fits) throws Exception {
      return NetworksIT.this.await(() -> ask(command), fits);
    }
  }
}
