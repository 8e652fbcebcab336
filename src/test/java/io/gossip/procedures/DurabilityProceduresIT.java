package io.gossip.procedures;

import static io.gossip.procedures.Deployment.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NoRetry;
import io.gossip.harness.ManualCommands;
import io.gossip.integration.cluster.eventbus.BusCertificates;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the procedures of {@code durability.adoc} and {@code kubernetes.adoc} on real processes,
 * with default options and one seed. Every node writes from the moment it starts, and each
 * procedure ends with a check of all acknowledged writes. A failed test keeps the node logs.
 */
@Timeout(600)
@NoRetry
class DurabilityProceduresIT {
  private static final Path DURABILITY = Path.of("src/main/asciidoc/durability.adoc");
  private static final Path KUBERNETES = Path.of("src/main/asciidoc/kubernetes.adoc");
  private static final Path MANIFEST = Path.of("deploy/kubernetes/clustered/statefulset.yaml");
  private static final Pattern CONFIG_MAP = Pattern.compile("(?s)cluster\\.json: \\|(.*?)\\n---");
  private static final Pattern PRINTED_ID = Pattern.compile("Data ID: (\\d+)");

  private Deployment cluster;
  private Machine seed;
  private Machine second;
  private Machine third;

  @BeforeEach
  void createMachines(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
    System.out.println("Node logs and directories: " + folder);
    cluster = new Deployment(folder);
    seed = cluster.add("a");
    second = cluster.add("b");
    third = cluster.add("c");
    cluster.addSeed(seed);
  }

  @AfterEach
  void killNodes() throws InterruptedException {
    cluster.kill(cluster.all());
  }

  @Test
  void thePageHasNoUntestedCommands() throws IOException {
    assertEquals(
        "decommission remove-voter backup export recover survivor data-conflict",
        String.join(" ", ManualCommands.anchorsWithBlocks(DURABILITY)));
  }

  @Test
  void aClusterBecomesDurableIsMaintainedAndReturnsToMemory() throws Exception {
    deploy(false);
    makeDurable();
    restartOneAtATime();
    restartAllWithAClient();
    replaceTheDamagedDirectoryOfTheSeed();
    removeAVoterThatCameBackWithoutItsDirectory();
    moveADirectory();
    removeANode();
    returnToMemory();
  }

  @Test
  void aDurableClusterSurvivesDisasters() throws Exception {
    deploy(true);
    resolveAConflict();
    backUpAndRestore();
    recoverFromOneDirectory();
  }

  @Test
  void aStatefulSetScalesDownIsRestoredAndContinuesWithOnePod() throws Exception {
    Matcher config = CONFIG_MAP.matcher(Files.readString(MANIFEST));
    assertTrue(config.find());
    Path folder = Files.createDirectory(cluster.file("secret"));
    new BusCertificates(folder).add("node", 100).section("node");
    String mounted = config.group(1).replace("/etc/gossip", folder.toString());
    cluster.options().mergeIn(new JsonObject(mounted));
    Machine fourth = cluster.add("d");
    // The headless service resolves to all pods.
    List.of(second, third, fourth).forEach(cluster::addSeed);
    cluster.startDurable(seed, second, third, fourth);
    cluster.awaitReady(seed, second, third, fourth);
    cluster.verify(seed, second, third, fourth);
    setDataId();

    try (ManualSection section = new ManualSection(KUBERNETES, "durable", cluster)) {
      section.runNext(fourth);
      fourth.stop();
      verifyThreeVoters(true);

      Set<Order> saved = cluster.acknowledged();
      section("backup").runNext(second);
      restore(section, seed, saved);
    }
    continueWithALoneSurvivor();
  }

  /** The nodes start one after the other, as in the README. */
  private void deploy(boolean durable) throws Exception {
    for (Machine[] machines : new Machine[][] {{seed}, {second, third}}) {
      if (durable) {
        cluster.startDurable(machines);
      } else {
        cluster.startInMemory(machines);
      }
      cluster.awaitReady(machines);
    }
    verifyThreeVoters(durable);
  }

  private void setDataId() throws Exception {
    cluster.options().put("dataId", dataId(second));
  }

  private void makeDurable() throws Exception {
    setDataId();
    restartOneAtATime();
  }

  private void restartOneAtATime() throws Exception {
    for (Machine machine : List.of(seed, second, third)) {
      machine.stop();
      cluster.startDurable(machine);
      cluster.awaitReady(machine);
    }
    verifyThreeVoters(true);
  }

  private void restartAllWithAClient() throws Exception {
    Machine client = cluster.add("client");
    cluster.kill(cluster.all());
    cluster.startClient(client);
    cluster.startDurable(third, second, seed);
    cluster.awaitReady(seed, second, third, client);
    cluster.verify(client);
    assertEquals(3, seed.raft().getJsonArray("replicas").size(), "Copies");
    client.kill();
    verifyThreeVoters(true);
  }

  private void replaceTheDamagedDirectoryOfTheSeed() throws Exception {
    seed.kill();
    Files.delete(seed.directory().resolve("raft.db-wal"));
    cluster.startDurable(seed);
    seed.awaitExit(Machine.EXIT_SECONDS);
    assertTrue(seed.log().contains("Cannot use dataDirectory"), seed.log());

    cluster.awaitOrder(second);
    seed.moveDirectoryAway();
    cluster.startDurable(seed);
    cluster.awaitReady(seed);
    verifyThreeVoters(true);
  }

  private void removeAVoterThatCameBackWithoutItsDirectory() throws Exception {
    third.stop();
    cluster.startInMemory(third);
    cluster.await(
        "health names the node",
        () -> seed.health().encode().contains(third + " came back without"));
    try (ManualSection section = section("remove-voter")) {
      section.runNext(second, Map.of("NAME", third.toString()));
    }
    cluster.await("health is ok", () -> seed.health().getString("status").equals("ok"));
    cluster.verify(seed, second, third);

    third.stop();
    cluster.startDurable(third);
    cluster.awaitReady(third);
    verifyThreeVoters(true);
  }

  private void moveADirectory() throws Exception {
    Machine target = cluster.add("moved");
    third.stop();
    Files.move(third.directory(), target.directory());
    third = target;
    cluster.startDurable(third);
    cluster.awaitReady(third);
    verifyThreeVoters(true);
  }

  private void removeANode() throws Exception {
    Machine added = cluster.add("added");
    cluster.startDurable(added);
    cluster.awaitReady(added);
    decommission(third);
    third.stop();
    third = added;
    verifyThreeVoters(true);
  }

  private void decommission(Machine machine) throws IOException {
    try (ManualSection section = section("decommission")) {
      section.runNext(machine);
    }
  }

  private void returnToMemory() throws Exception {
    for (Machine machine : List.of(seed, second, third)) {
      decommission(machine);
      machine.stop();
      cluster.startInMemory(machine);
      cluster.awaitReady(machine);
    }
    verifyThreeVoters(false);
  }

  /** The seed loses its directory and starts first, without {@code dataId}. */
  private void resolveAConflict() throws Exception {
    long kept = dataId(second);
    cluster.stopAll();
    Set<Order> original = cluster.acknowledged();
    seed.moveDirectoryAway();
    cluster.startDurable(seed);
    cluster.awaitReady(seed);
    cluster.awaitOrder(seed);
    long stray = dataId(seed);
    cluster.startDurable(second, third);

    for (Machine machine : List.of(seed, second, third)) {
      cluster.await(
          machine + " to report the conflict",
          () -> {
            JsonObject health = machine.health();
            return health.getString("status").equals("critical")
                && Stream.of(kept, stray).allMatch(id -> health.encode().contains(id.toString()));
          });
      cluster.awaitOrder(machine);
    }
    assertContains(original, second.orders(), "the original data");

    try (ManualSection section = section("data-conflict")) {
      section.runNext(second, Map.of("ID", Long.toString(kept)));
      cluster.awaitReady(seed, second, third);
      setDataId();
      cluster.await("the seed to use the kept data", () -> dataId(seed) == kept);
      cluster.await("the files to be set aside", () -> !setAside(seed).isEmpty());
      section.runNext(
          seed, Map.of("/var/lib/shop/raft/replaced-TIME", setAside(seed).get(0).toString()));
    }
    Set<Order> replaced = Order.inSnapshot(cluster.file("replaced.snapshot"));
    assertTrue(replaced.stream().noneMatch(original::contains), "Exported the kept data");
    cluster.giveUp(replaced);
    // The seed can switch between an order's increment of the discarded counter and its put.
    cluster.awaitOrder(seed);
    cluster.allowForeignInvoice(
        seed.acknowledged().stream()
            .filter(order -> !original.contains(order) && !replaced.contains(order))
            .findFirst()
            .orElseThrow());
    verifyThreeVoters(true);
    cluster.await(
        "health to recover", () -> !second.health().getString("status").equals("critical"));
  }

  private void backUpAndRestore() throws Exception {
    try (ManualSection section = section("backup")) {
      Set<Order> saved = cluster.acknowledged();
      section.runNext(second);
      assertTrue(section.runNext(second).contains("orders ("));
      // Not the seed, which then starts with an empty directory.
      restore(section, third, saved);
    }
  }

  private void restore(ManualSection section, Machine machine, Set<Order> saved) throws Exception {
    cluster.stopAll();
    for (Machine each : List.of(seed, second, third)) {
      each.moveDirectoryAway();
    }
    Set<Order> later = new HashSet<>(cluster.acknowledged());
    later.removeAll(saved);
    cluster.giveUp(later);

    String output = section.runNext(machine);
    Matcher id = PRINTED_ID.matcher(output);
    assertTrue(id.find(), output);
    cluster.options().put("dataId", Long.parseLong(id.group(1)));
    cluster.startDurable(seed, second, third);
    cluster.awaitReady(seed, second, third);
    verifyThreeVoters(true);
  }

  private void recoverFromOneDirectory() throws Exception {
    killAllExceptTheThird();
    try (ManualSection section = section("export")) {
      section.runNext(third);
      assertContains(cluster.acknowledged(), snapshot(), "the local snapshot");
      third.kill();
      section.runNext(third);
      assertContains(cluster.acknowledged(), snapshot(), "the export");
    }
    seed.moveDirectoryAway();
    second.moveDirectoryAway();

    cluster.startDurable(seed, second, third);
    for (Machine machine : List.of(seed, second, third)) {
      cluster.await(machine + " to join", () -> machine.nodes() == 3);
      cluster.await(
          machine + " to report the loss", () -> "lost".equals(machine.raft().getString("state")));
      assertFalse(machine.ready(), machine + " is ready without a quorum");
    }
    cluster.await(
        "health to be critical", () -> seed.health().getString("status").equals("critical"));
    try (ManualSection section = section("recover")) {
      section.runNext(seed);
    }
    cluster.awaitReady(seed, second, third);
    verifyThreeVoters(true);
  }

  private void continueWithALoneSurvivor() throws Exception {
    long id = dataId(third);
    killAllExceptTheThird();
    cluster.await("the survivor to be alone", () -> third.nodes() == 1);
    try (ManualSection section = section("survivor")) {
      section.runNext(third, Map.of("ID", Long.toString(id)));
    }
    cluster.verify(third);
  }

  /** The last writes need the survivor's vote, so no acknowledged write can be missing there. */
  private void killAllExceptTheThird() throws Exception {
    seed.kill();
    cluster.awaitOrder(second);
    second.kill();
  }

  private Set<Order> snapshot() throws IOException {
    Path file = cluster.file("shop.snapshot");
    Set<Order> orders = Order.inSnapshot(file);
    Files.delete(file);
    return orders;
  }

  private void verifyThreeVoters(boolean durable) throws Exception {
    Set<String> names = Set.of(seed.toString(), second.toString(), third.toString());
    cluster.await(
        names + " to be the voters, with durable = " + durable,
        () -> {
          JsonObject raft = second.raft();
          return onlineVoters(raft).equals(names) && raft.getBoolean("durable") == durable;
        });
    cluster.verify(seed, second, third);
  }

  private static Set<String> onlineVoters(JsonObject raft) {
    return raft.getJsonArray("replicas", new JsonArray()).stream()
        .map(JsonObject.class::cast)
        .filter(each -> each.getBoolean("voter") && each.getString("state").equals("online"))
        .map(each -> each.getString("name"))
        .collect(Collectors.toSet());
  }

  private static long dataId(Machine machine) throws IOException, InterruptedException {
    Long id = machine.raft().getLong("dataId");
    if (id == null) {
      throw new IOException(machine + " reports no data ID");
    }
    return id;
  }

  private static List<Path> setAside(Machine machine) throws IOException {
    try (Stream<Path> files = Files.list(machine.directory())) {
      return files.filter(file -> file.getFileName().toString().startsWith("replaced-")).toList();
    }
  }

  private ManualSection section(String anchor) throws IOException {
    return new ManualSection(DURABILITY, anchor, cluster);
  }
}
