package io.gossip.faults;

import static io.gossip.faults.RecordingMember.Feature.CLUSTERED;
import static io.gossip.faults.RecordingMember.Feature.CONFIGURATION_FILE;
import static io.gossip.faults.RecordingMember.Feature.DURABLE;
import static io.gossip.faults.RecordingMember.Feature.EXCLUSIVE;
import static io.gossip.faults.RecordingMember.Feature.PEER_STORE;
import static io.gossip.faults.RecordingMember.Feature.PERIODIC_SAVES;
import static io.gossip.faults.RecordingMember.KEYS;
import static io.gossip.faults.RecordingMember.now;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.ChildJvm;
import io.gossip.NoRetry;
import io.gossip.SpeedLimits;
import io.gossip.faults.RecordingMember.Feature;
import io.gossip.harness.ChildProcess;
import io.gossip.harness.Poll;
import io.gossip.harness.ProcessCluster;
import io.gossip.integration.cluster.eventbus.BusCertificates;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With default options, a member that starts or returns does not act on its incomplete view. */
@Timeout(300)
@NoRetry
class StartAndReturnIT {
  private static final List<String> HOSTS = List.of("a", "b", "c", "d");
  private static final String SEED_NAME = "cluster";
  private static final int PATIENCE_SECONDS = 90;
  private static final long SEED_WAIT_MILLIS = 30_000;

  private record Event(long at, String kind, String detail) {}

  private final ProcessCluster<Node> cluster =
      new ProcessCluster<>(new Poll(Duration.ofSeconds(PATIENCE_SECONDS), 50));

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  private FaultyNetwork network;
  private List<Feature> features = List.of();
  private Node a;
  private Node b;
  private Node c;
  private Node d;

  @BeforeEach
  void connect() throws Exception {
    network = Pods.network(HOSTS);
    Files.createDirectory(folder.resolve(RecordingMember.STORE));
    a = cluster.add(new Node("a"));
    b = cluster.add(new Node("b"));
    c = cluster.add(new Node("c"));
    d = cluster.add(new Node("d"));
    publishSeeds();
  }

  @AfterEach
  void remove() throws Exception {
    if (network != null) {
      cluster.kill(cluster.all());
      network.close();
    }
  }

  @Test
  void aFailedLookupLosesNoUpdateAndStartsNoSecondSingleton() throws Exception {
    startThree(PERIODIC_SAVES);
    a.run("start-traffic");
    long published = startBeforeDns(d);
    d.await("serving");
    d.run("start-traffic");
    long joined = a.awaitAlive(d, published);
    stopTraffic(a, d);

    assertThat(d.events("job-started")).isEmpty();
    assertThat(stopAndFindLostUpdates()).isEmpty();
    assertQuick("The join after DNS recovered", joined - published, 2_000, 6_000);
  }

  @ParameterizedTest(name = "durable: {0}")
  @ValueSource(booleans = {false, true})
  void aFailedLookupFoundsNoSecondRaftGroup(boolean durable) throws Exception {
    startThree(durable ? new Feature[] {CLUSTERED, DURABLE} : new Feature[] {CLUSTERED});
    assertThat(a.run("count")).isEqualTo(1);
    a.run("put", "old");
    a.run("lock", 30_000);

    startBeforeDns(d);
    d.send("lock", 3_000);
    d.send("put", "new");

    assertThat(d.run("count")).isEqualTo(2);
    assertThat(d.await("lock").detail()).containsIgnoringCase("timed out");
    assertThat(d.await("put").detail()).isEqualTo("true");
    for (Node node : List.of(a, d)) {
      assertThat((JsonArray) node.run("keys")).containsExactlyInAnyOrder("old", "new");
    }
  }

  @Test
  void aNodeThatIsKilledBehindACutLeavesNoHigherTokens() throws Exception {
    startThree(CLUSTERED, EXCLUSIVE);
    a.run("update", KEYS);
    isolate(d);
    d.start(a.address(), b.address(), c.address());
    d.await("started");
    d.send("update", KEYS / 2);
    Thread.sleep(10_000);
    d.kill();
    network.heal();

    assertThat(d.events("loaded")).isEmpty();
    // The keys that move are loaded again, which checks their tokens.
    cluster.stop(List.of(c), PATIENCE_SECONDS);
    a.run("update", KEYS);
  }

  @Test
  void aServerWhoseNetworkIsLateAfterARestartLosesNoUpdate() throws Exception {
    startThree(PEER_STORE);
    a.run("update", KEYS);
    cluster.stop(List.of(c), PATIENCE_SECONDS);
    a.run("update", KEYS);
    isolate(c);
    c.start(a.address(), b.address(), c.address());
    c.await("started");
    c.send("update", 1);
    Thread.sleep(8_000);
    List<Event> loadedAlone = c.events("loaded");
    network.heal();
    awaitCluster();

    assertThat(c.await("update").detail()).isEqualTo("true");
    a.run("update", KEYS);
    assertThat(stopAndFindLostUpdates()).isEmpty();
    assertThat(loadedAlone).isEmpty();
  }

  @Test
  void theOnlySeedIsFoundSoonAfterItsRestart() throws Exception {
    features = List.of(PERIODIC_SAVES);
    for (Node node : List.of(c, a, b)) {
      node.start(c.address());
    }
    awaitCluster();
    a.run("start-traffic");
    cluster.stop(List.of(c), PATIENCE_SECONDS);
    Thread.sleep(15_000); // An exponential backoff would reach several seconds.
    c.start(c.address());
    long started = c.await("started").at();
    c.await("serving");
    c.run("start-traffic");
    long found = a.awaitAlive(c, c.await("starting").at());
    stopTraffic(a, c);

    assertQuick("Finding the seed", found - started, 1_500, 3_000);
    // Without a peer store, the seed serves alone until it is found. The margin is two saves.
    assertThat(stopAndFindLostUpdates())
        .allSatisfy(lost -> assertThat(lost.at()).isBetween(started - 2_000, found + 2_000));
  }

  @Test
  void theProductionFileProtectsCountersAndLocksFromARestartDuringALongCut() throws Exception {
    startThree(CLUSTERED, CONFIGURATION_FILE);
    assertThat(a.run("count")).isEqualTo(1);
    a.run("lock", 30_000);
    isolate(c);
    c.kill();
    c.start(a.address(), b.address(), c.address());
    c.await("serving"); // The wait for the seeds is over.
    c.send("count");
    c.send("lock", 3_000);

    assertThat(c.await("count").detail()).doesNotMatch("\\d+");
    assertThat(c.await("lock").detail()).isNotEqualTo("true");
    network.heal();
    awaitCluster();
    assertThat((Integer) c.run("count")).isGreaterThan(1);
  }

  @Test
  void theProductionFileProtectsARestartOfTheOnlySeed() throws Exception {
    enable(CLUSTERED, CONFIGURATION_FILE, PERIODIC_SAVES);
    for (Node node : List.of(c, a, b)) {
      node.start(c.address());
    }
    awaitCluster();
    assertThat(a.run("count")).isEqualTo(1);
    a.run("lock", 30_000);
    a.run("start-traffic");
    for (int count = 2; count <= 4; count++) {
      cluster.stop(List.of(c), PATIENCE_SECONDS);
      c.start(c.address());
      c.await("started");
      c.send("lock", 3_000);
      c.run("start-traffic");
      assertThat(c.run("count")).isEqualTo(count);
      assertThat(c.await("lock").detail()).containsIgnoringCase("timed out");
      awaitCluster();
      stopTraffic(c);
    }
    stopTraffic(a);
    assertThat(stopAndFindLostUpdates()).isEmpty();
  }

  @ParameterizedTest(name = "the new seed starts first: {0}")
  @ValueSource(booleans = {true, false})
  void replacingTheSeedLosesNoUpdate(boolean seedFirst) throws Exception {
    startThree(PEER_STORE, PERIODIC_SAVES);
    a.run("start-traffic");
    if (seedFirst) {
      d.start(d.address());
      d.await("serving");
    }
    for (Node node : List.of(b, c)) {
      cluster.stop(List.of(node), PATIENCE_SECONDS);
      node.start(d.address());
      node.await("serving");
      node.run("start-traffic");
      awaitCluster();
    }
    if (!seedFirst) {
      d.start(d.address());
      awaitCluster();
    }
    stopTraffic(a, b, c);
    assertThat(stopAndFindLostUpdates()).isEmpty();
  }

  @Test
  void theSecondSingletonEndsWhenTheMembersSeeEachOtherAgain() throws Exception {
    startThree();
    d.start(a.address());
    // The periodic state repair can end one overlap early by chance.
    for (int round = 0; round < 2; round++) {
      awaitCluster();
      isolateTheSingletonAndHeal();
    }
  }

  private void isolateTheSingletonAndHeal() throws Exception {
    Node first = singletons().get(0);
    isolate(first);
    cluster.await("a second singleton", () -> singletons().size() == 2);
    Node second = singletons().stream().filter(node -> !node.equals(first)).findAny().orElseThrow();
    Thread.sleep(8_000); // The takeover must no longer be gossiped when the cut heals.
    long healed = now();
    network.heal();

    long seen = second.awaitAlive(first, healed);
    cluster.await("one singleton", () -> singletons().size() == 1);
    List<Event> stops = (singletons().contains(first) ? second : first).events("job-stopped");
    assertQuick(
        "Ending the second singleton", stops.get(stops.size() - 1).at() - seen, 1_000, 2_000);
  }

  @Test
  void aNodeWaitsForASilentSeedAndThenGoesOnAlone() throws Exception {
    features = List.of(CLUSTERED);
    isolate(d);
    d.start(a.address());
    long earliest = d.await("starting").at() + SEED_WAIT_MILLIS;
    long latest = d.await("started").at() + SEED_WAIT_MILLIS + 10_000;
    d.send("count");
    d.send("put", "key");
    d.send("update", 1);

    cluster.await(
        "the seed in the log",
        () ->
            d.log()
                .lines()
                .anyMatch(line -> line.contains(" WARN ") && line.contains(a.address())));
    cluster.await("the seed in the health", () -> d.finding("not-joined").contains(a.address()));
    assertThat(d.run("ready")).as("ready").isEqualTo(false);
    cluster.await("readiness", () -> d.run("ready").equals(true));

    assertThat(now()).as("ready").isBetween(earliest, latest);
    assertThat(d.await("count").detail()).isEqualTo("1");
    assertThat(d.await("put").detail()).isEqualTo("true");
    assertThat(d.await("update").detail()).isEqualTo("true");
    for (String kind : List.of("count", "put", "loaded", "job-started")) {
      assertThat(d.await(kind).at()).as(kind).isBetween(earliest, latest);
    }
  }

  private void enable(Feature... enabled) throws Exception {
    features = List.of(enabled);
    if (features.contains(CONFIGURATION_FILE)) {
      new BusCertificates(folder).add("node", 100).section("node");
    }
  }

  private void startThree(Feature... enabled) throws Exception {
    enable(enabled);
    for (Node node : List.of(a, b, c)) {
      node.start(a.address(), b.address(), c.address());
    }
    awaitCluster();
  }

  private void awaitCluster() throws InterruptedException {
    for (Node node : cluster.running()) {
      node.await("serving");
      cluster.await(
          "the members on " + node, () -> node.run("alive").equals(cluster.running().size()));
      if (features.contains(CLUSTERED)) {
        cluster.await("readiness of " + node, () -> node.run("ready").equals(true));
      }
    }
    cluster.await("one singleton", () -> singletons().size() == 1);
  }

  /** Returns the time from which the seed name resolves. */
  private long startBeforeDns(Node node) throws Exception {
    node.start(SEED_NAME);
    cluster.await("a failed lookup", () -> node.log().contains("Cannot resolve seed"));
    Thread.sleep(1_000);
    long published = now();
    publishSeeds(a, b, c, d);
    return published;
  }

  /** The JVM caches lookups in its hosts file as it does those in DNS. */
  private void publishSeeds(Node... seeds) throws IOException {
    List<String> lines = new ArrayList<>(List.of("127.0.0.1 localhost"));
    for (Node seed : seeds) {
      lines.add(seed.address() + " " + SEED_NAME);
    }
    RecordingMember.replace(folder.resolve("hosts"), lines);
  }

  private void isolate(Node node) throws Exception {
    network.partition(
        List.of(node.name()), HOSTS.stream().filter(host -> !host.equals(node.name())).toList());
  }

  private List<Node> singletons() {
    return cluster.running().stream()
        .filter(node -> node.events("job-started").size() > node.events("job-stopped").size())
        .toList();
  }

  /** Lets the traffic cover the handover and several saves. Fails if a request has failed. */
  private static void stopTraffic(Node... senders) throws Exception {
    Thread.sleep(4_000);
    for (Node sender : senders) {
      sender.run("stop-traffic");
    }
  }

  private List<Event> stopAndFindLostUpdates() throws IOException {
    cluster.running().forEach(node -> cluster.stop(List.of(node), PATIENCE_SECONDS));
    Set<String> stored = new HashSet<>();
    for (int key = 0; key < KEYS; key++) {
      stored.addAll(Files.readAllLines(folder.resolve(RecordingMember.STORE).resolve("k" + key)));
    }
    List<Event> acknowledged =
        cluster.all().stream()
            .flatMap(node -> node.history.stream())
            .filter(event -> event.kind().equals("acknowledged"))
            .toList();
    assertThat(acknowledged).isNotEmpty();
    List<Event> lost = acknowledged.stream().filter(ack -> !stored.contains(ack.detail())).toList();
    ProcessCluster.log("Lost %d of %d acknowledged updates", lost.size(), acknowledged.size());
    return lost;
  }

  private static void assertQuick(String what, long millis, long idleLimit, long busyLimit) {
    SpeedLimits.assertWithin(idleLimit, millis, what);
    assertThat(millis).as(what).isLessThan(busyLimit);
  }

  /** A {@link RecordingMember} on the host of the same name. */
  private final class Node extends ChildProcess {
    private final List<Event> history = new CopyOnWriteArrayList<>();
    private long startedAt;

    Node(String name) throws IOException {
      super(
          name,
          folder.resolve(name + ".log"),
          network.address(name) + ":" + RecordingMember.WEB_PORT);
    }

    String address() {
      return network.address(name());
    }

    void start(String... seeds) throws IOException {
      JsonObject gossip =
          JsonObject.of(
              "name", name(), "host", address(), "encrypt", "none", "seeds", List.of(seeds));
      ProcessBuilder command =
          java(
              256,
              features.contains(CONFIGURATION_FILE)
                  ? ChildJvm.classPath()
                      + File.pathSeparator
                      + Path.of("conf/production").toAbsolutePath()
                  : ChildJvm.classPath(),
              "-Djdk.net.hosts.file=hosts",
              RecordingMember.class.getName(),
              gossip.encode());
      features.forEach(feature -> command.command().add(feature.name()));
      if (features.contains(CONFIGURATION_FILE)) {
        command
            .environment()
            .putAll(
                Map.of(
                    "NODE_NAME", name(),
                    "NODE_ADDRESS", address(),
                    "SEEDS", String.join(",", seeds),
                    "CLUSTER_KEY", Base64.getEncoder().encodeToString(new byte[32]),
                    "TLS_DIR", folder.toString(),
                    "DATA_DIR", name() + "-data"));
      }
      startedAt = now();
      start(network.on(name(), command.directory(folder.toFile())), this::record);
    }

    private void record(String line) {
      // The JVM prints its own warnings here too.
      if (line.endsWith("\"]")) {
        JsonArray event = new JsonArray(line);
        history.add(new Event(event.getLong(0), event.getString(1), event.getString(2)));
      }
    }

    Object run(String command, Object... arguments) throws IOException {
      return call(PATIENCE_SECONDS, command, arguments).getValue("result");
    }

    /** The events of the latest process. The outcome of a command is an event of that name. */
    List<Event> events(String kind) {
      return history.stream()
          .filter(event -> event.at() >= startedAt && event.kind().equals(kind))
          .toList();
    }

    Event await(String kind) throws InterruptedException {
      cluster.await(kind + " on " + this, () -> !events(kind).isEmpty());
      return events(kind).get(0);
    }

    /** Returns the first time, from {@code since} on, at which the other was reported alive. */
    long awaitAlive(Node other, long since) throws InterruptedException {
      Predicate<Event> wanted = event -> event.at() >= since && event.detail().equals(other.name());
      cluster.await(other + " on " + this, () -> events("ALIVE").stream().anyMatch(wanted));
      return events("ALIVE").stream().filter(wanted).findFirst().orElseThrow().at();
    }

    String finding(String code) throws IOException, InterruptedException {
      return json("/api/v1/health", PATIENCE_SECONDS).getJsonArray("findings").stream()
          .filter(finding -> ((JsonObject) finding).getString("code").equals(code))
          .toList()
          .toString();
    }
  }
}
