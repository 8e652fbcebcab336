package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.SimulatedCluster.HANDOVER_MILLIS;
import static io.gossip.shareddata.raft.SimulatedCluster.INCREMENT;
import static io.gossip.shareddata.raft.SimulatedCluster.onKey;
import static io.gossip.shareddata.raft.SimulatedCluster.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.Seeds;
import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.model.Later;
import io.gossip.shareddata.raft.model.Limits;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.model.Outcome;
import io.gossip.shareddata.raft.model.Settings;
import io.gossip.shareddata.raft.store.Disk.Table;
import io.gossip.shareddata.raft.store.Storage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes with disks. A node that restarts gets a new name, and keeps only its disk. */
@LongSimulation
class DurabilityTest {
  /** Snapshots are due after each MiB of log. */
  private static final Limits SMALL = new Limits(4 << 20, 16 << 20, 50_000, 64 << 20);

  private SimulatedCluster cluster = cluster(1);
  private int names;

  private static SimulatedCluster cluster(long seed) {
    return new SimulatedCluster(seed, new Settings(1, 3, 10_000, Long.MAX_VALUE, SMALL, false, 0));
  }

  static LongStream seeds() {
    return Seeds.stream(8);
  }

  private Node start(SimulatedDisk disk) {
    return cluster.network.start("d" + names++, disk);
  }

  private List<Node> start(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> start(new SimulatedDisk(cluster.network)))
        .toList();
  }

  /** Returns the leader first, then the other replicas. */
  private List<Node> settled(int count, int entries) {
    List<Node> nodes = start(count);
    cluster.ask(nodes.get(0), INCREMENT);
    fill(nodes.get(0), 0, entries, 1_000);
    cluster.network.run(2_000);
    return nodes.stream()
        .sorted(
            Comparator.comparing((Node node) -> !node.consensus.status().leads())
                .thenComparing(node -> node.consensus.status().state() == null))
        .toList();
  }

  private void fill(Node node, int from, int to, int bytes) {
    IntStream.range(from, to)
        .mapToObj(i -> node.consensus.ask(put("k" + i, bytes), 60_000))
        .toList()
        .forEach(cluster::await);
  }

  private void kill(List<Node> nodes) {
    nodes.forEach(cluster.network::kill);
    cluster.network.run(500);
  }

  private List<Node> restart(List<Node> stopped) {
    return stopped.stream().map(node -> start(node.disk)).toList();
  }

  private static Set<String> ids(List<Node> nodes) {
    return nodes.stream().map(Node::self).collect(Collectors.toSet());
  }

  private static Set<String> voters(Node node) {
    return Set.copyOf(node.consensus.status().group().voterNodes());
  }

  private long fence(Node node, String lock) {
    return cluster.await(node.consensus.lock(lock, 20_000)).fence();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 5})
  void dataSurvivesAnOrderlyShutdownOfAllNodes(int count) {
    List<Node> nodes = settled(count, 2_000);
    Set<String> voters = voters(nodes.get(0));
    for (Node node : nodes) {
      assertTrue(cluster.leave(List.of(node)) <= 2_000, "stopping needs no handover");
      cluster.network.run(500);
    }
    List<Node> restarted = restart(nodes);
    cluster.assertIntact(2_000);
    assertEquals(2, cluster.ask(restarted.get(0), INCREMENT).number());
    assertEquals(voters, voters(restarted.get(0)));
    cluster.awaitReady(restarted);
  }

  /** The power cuts hit background snapshots and transfers to a follower that has fallen behind. */
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void powerCutsUnderLoadLoseNoAcknowledgedWrite(long seed) {
    cluster = cluster(seed);
    List<Node> nodes = settled(3, 0);
    List<String> acknowledged = new ArrayList<>();
    for (int round = 0; round < 6; round++) {
      Node client = nodes.get(0);
      cluster.ask(client, INCREMENT);
      Node late = nodes.get(1 + round % 2);
      late.pause(cluster.network.random.nextLong(400));
      for (int i = 0; i < 100; i++) {
        String key = round + "/" + i;
        Later.ignore(
            client.consensus.ask(put(key, 20_000), 10_000).thenRun(() -> acknowledged.add(key)));
      }
      cluster.network.run(cluster.network.random.nextLong(600));
      kill(nodes);
      nodes = restart(nodes);
    }
    assertFalse(acknowledged.isEmpty());
    kill(nodes.subList(0, 1));
    Node reader = nodes.get(1);
    acknowledged.stream()
        .map(key -> reader.consensus.ask(onKey(Kind.GET, key), 20_000))
        .toList()
        .forEach(read -> assertEquals(20_000, cluster.await(read).value().length()));
  }

  @Test
  void concurrentWritesShareFlushes() {
    List<Node> nodes = settled(3, 0);
    long before = nodes.get(0).disk.transactions;
    fill(nodes.get(1), 0, 2_000, 100);
    long flushes = nodes.get(0).disk.transactions - before;
    assertTrue(flushes < 2_000 / 8, flushes + " flushes");
  }

  @Test
  void diskUseAndWritesStayProportionalToTheData() {
    Node node = settled(1, 8_000).get(0);
    long written = node.disk.writtenBytes;
    for (int round = 0; round < 4; round++) {
      fill(node, 0, 8_000, 1_000);
      assertTrue(node.disk.bytes() < 3 * 8_000_000, node.disk.bytes() + " bytes on disk");
    }
    assertTrue(node.disk.writtenBytes - written < 7 * 4 * 8_000_000, "write amplification");
    cluster.ask(node, onKey(Kind.CLEAR, ""));
    cluster.network.run(1_000);
    assertTrue(node.disk.bytes() < 100_000, node.disk.bytes() + " bytes after clear()");
  }

  @Test
  void locksOfStoppedProcessesAreReleasedAndTokensKeepRising() {
    List<Node> nodes = settled(3, 0);
    long before = fence(nodes.get(1), "l");
    kill(nodes);
    assertTrue(fence(restart(nodes).get(1), "l") > before);
  }

  @Test
  void entriesExpireWhileTheClusterIsDown() {
    List<Node> nodes = settled(3, 0);
    cluster.ask(nodes.get(0), put("short", 1).withTtl(60_000));
    cluster.ask(nodes.get(0), put("long", 1).withTtl(600_000));
    kill(nodes);
    cluster.network.run(61_000);
    restart(nodes);
    cluster.assertIntact(1);
  }

  @Test
  void aStoppedVoterKeepsItsSeatUntilAnotherDurableNodeCanTakeIt() {
    List<Node> nodes = settled(3, 10);
    cluster.leave(nodes.subList(0, 1));
    cluster.start(2);
    cluster.network.run(60_000);
    assertEquals(ids(nodes), voters(nodes.get(1)));

    Node replacement = start(1).get(0);
    cluster.network.run(5_000);
    assertEquals(ids(List.of(nodes.get(1), nodes.get(2), replacement)), voters(replacement));

    Node returned = start(nodes.get(0).disk);
    cluster.network.run(5_000);
    cluster.assertIntact(10);
    assertTrue(returned.disk.table(Table.SNAPSHOT).isEmpty(), "the stale copy is deleted");
  }

  @Test
  void aQuickRestartCopiesNoData() {
    List<Node> nodes = settled(5, 2_000);
    long written = nodes.get(1).disk.writtenBytes;
    cluster.leave(nodes.subList(1, 2));
    cluster.network.run(5_000);
    cluster.awaitReady(restart(nodes.subList(1, 2)));
    cluster.network.run(20_000);
    assertEquals(ids(nodes.subList(0, 3)), voters(nodes.get(0)));
    assertTrue(nodes.get(1).disk.writtenBytes - written < 100_000);
  }

  @Test
  void decommissioningGivesUpTheSeatAndDeletesTheCopy() {
    List<Node> nodes = settled(3, 100);
    for (Node node : nodes.subList(0, 2)) {
      cluster.await(node.consensus.decommission(HANDOVER_MILLIS));
      assertEquals(100, cluster.size(node), "it remains a client");
      assertTrue(node.disk.bytes() < 1_000);
      cluster.leave(List.of(node));
    }
    Node last = nodes.get(2);
    assertEquals(
        "Cannot decommission this node: no other node can take over the data",
        cluster.failure(last.consensus.decommission(HANDOVER_MILLIS)));
    kill(List.of(last));
    assertEquals(100, cluster.size(start(last.disk)));

    cluster.awaitReady(restart(nodes.subList(0, 2)));
    assertEquals(ids(nodes), voters(cluster.network.up().get(0)), "the directories are reusable");
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void aRollingRestartMakesAnInMemoryClusterDurable(long seed) {
    cluster = cluster(seed);
    List<Node> durable = new ArrayList<>();
    for (Node old : cluster.settled(2 + (int) (seed % 4), 200)) {
      cluster.leave(List.of(old));
      List<Node> started = start(1);
      cluster.awaitReady(started);
      durable.addAll(started);
    }
    assertTrue(durable.get(0).consensus.status().durable());
    kill(durable);
    restart(durable);
    cluster.assertIntact(200);
  }

  @Test
  void onlyDurableNodesVote() {
    List<Node> clients = cluster.start(3);
    List<Node> durable = start(1);
    cluster.ask(clients.get(0), put("k", 1));
    cluster.awaitReady(clients);
    assertEquals(ids(durable), voters(clients.get(0)));
    kill(cluster.network.up());
    restart(durable);
    cluster.assertIntact(1);
  }

  @Test
  void aFullDiskStopsOnlyItsReplica() {
    List<Node> nodes = settled(3, 10);
    Node leader = nodes.get(0);
    leader.disk.full = true;
    var stored = leader.disk.contents();
    fill(leader, 10, 20, 10);
    cluster.network.run(30_000);
    assertEquals(
        "the disk is full. The node tries again every second",
        leader.consensus.status().storageProblem());
    assertEquals(stored, leader.disk.contents());
    assertEquals(ids(nodes), voters(leader));
    cluster.assertIntact(20);

    nodes.get(1).disk.full = true;
    CompletableFuture<Outcome> write = nodes.get(1).consensus.ask(put("x", 1), 5_000);
    assertTrue(cluster.failure(write).contains("the disk is full"));

    kill(nodes);
    nodes.forEach(node -> node.disk.full = false);
    Node restarted = restart(nodes).get(0);
    assertEquals(10, cluster.ask(restarted, onKey(Kind.GET, "k19")).value().length());
    assertNull(restarted.consensus.status().storageProblem());
  }

  @Test
  void lostDisksNeedAnOperatorWhoThenGetsTheWholeLog() {
    List<Node> nodes = settled(3, 300);
    kill(nodes);
    Node survivor = start(nodes.get(1).disk);
    for (Node lost : List.of(nodes.get(0), nodes.get(2))) {
      String name = lost.id.substring(0, lost.id.indexOf('@'));
      cluster.network.start(name, new SimulatedDisk(cluster.network));
    }
    assertTrue(
        cluster
            .failure(survivor.consensus.ask(INCREMENT, 30_000))
            .contains("with their data directories; no data is lost"));

    cluster.await(survivor.consensus.recover(10_000));
    assertEquals(300, cluster.size(survivor));
    cluster.network.run(3_000);
    List<Node> recovered = cluster.network.up();
    kill(recovered);
    restart(recovered).forEach(node -> assertEquals(300, cluster.size(node)));
  }

  @Test
  void missingRowsAreDetected() {
    Node node = settled(1, 10).get(0);
    kill(List.of(node));
    long index = node.disk.table(Table.LOG).lastKey() - 1;
    node.disk.table(Table.LOG).remove(index);
    assertEquals(
        "log entry " + index + " is missing",
        assertThrows(IllegalArgumentException.class, () -> Storage.read(node.disk)).getMessage());
    node.disk.table(Table.SNAPSHOT).clear();
    assertEquals(
        "the snapshot has 0 of 1 chunks",
        assertThrows(IllegalArgumentException.class, () -> Storage.read(node.disk)).getMessage());
  }
}
