package io.gossip.shareddata.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.model.Outcome;
import io.gossip.shareddata.raft.model.Settings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;

/** Blocking calls and deployment steps on {@link SimulatedNodes}. Node names are never reused. */
public final class SimulatedCluster {
  static final long HANDOVER_MILLIS = 20_000;
  public static final Operation INCREMENT = Operation.add("c", 1);

  final SimulatedNodes network;
  private int names;

  SimulatedCluster(long seed, Settings settings) {
    network = new SimulatedNodes(seed, settings);
  }

  SimulatedCluster(long seed) {
    this(seed, SimulatedNodes.settings(1, 3, 10_000, Long.MAX_VALUE));
  }

  List<Node> start(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> network.start("n" + network.random.nextInt(10) + "-" + names++))
        .toList();
  }

  /** Starts a cluster with entries of 1 kB and returns its nodes, the leader first. */
  List<Node> settled(int count, int entries) {
    List<Node> nodes = start(count);
    ask(nodes.get(0), INCREMENT);
    for (int i = 0; i < entries; i++) {
      ask(nodes.get(0), put("k" + i, 1_000));
    }
    network.run(2_000);
    return nodes.stream()
        .sorted(
            Comparator.comparing((Node node) -> !node.consensus.status().leads())
                .thenComparing(node -> node.consensus.status().state() == null))
        .toList();
  }

  /** Starts nodes with new disks, writes entries, and returns the nodes with the leader first. */
  List<Node> durable(int count, int entries) {
    List<Node> nodes =
        IntStream.range(0, count).mapToObj(i -> startOn(new SimulatedDisk(network))).toList();
    write(nodes.get(0), "k", entries);
    network.run(2_000);
    return nodes.stream()
        .sorted(Comparator.comparing((Node node) -> !node.consensus.status().leads()))
        .toList();
  }

  Node startOn(SimulatedDisk disk) {
    return network.start("d" + names++, disk);
  }

  /** Starts a node that finds no other for the given time, like a cluster's only seed. */
  Node startAlone(SimulatedDisk disk, long dataId, long millis) {
    return network.start(
        "s" + names++,
        disk,
        new Settings(1, 3, 10_000, Long.MAX_VALUE, SimulatedNodes.LIMITS, false, dataId),
        millis);
  }

  Node startClient() {
    return network.start(
        "c" + names++,
        null,
        new Settings(1, 3, 10_000, Long.MAX_VALUE, SimulatedNodes.LIMITS, true, 0),
        0);
  }

  void write(Node node, String prefix, int entries) {
    for (int i = 0; i < entries; i++) {
      ask(node, put(prefix + i, 10));
    }
  }

  void kill(List<Node> nodes) {
    nodes.forEach(network::kill);
    network.run(500);
  }

  static long dataId(Node node) {
    return node.consensus.status().group().group().dataId();
  }

  static Operation onKey(Kind kind, String key) {
    return Operation.of(kind, "m", Bytes.ofText(key));
  }

  static Operation put(String key, int bytes) {
    return onKey(Kind.PUT, key).with(Bytes.wrap(new byte[bytes]));
  }

  <T> T await(CompletableFuture<T> future) {
    assertTrue(network.runUntil(120_000, future::isDone), "the call never completed");
    return future.join();
  }

  String failure(CompletableFuture<?> future) {
    return assertThrows(CompletionException.class, () -> await(future)).getCause().getMessage();
  }

  Outcome ask(Node node, Operation operation) {
    return await(node.consensus.ask(operation, 10_000));
  }

  long size(Node node) {
    return ask(node, onKey(Kind.SIZE, "")).number();
  }

  /** Probes the nodes until each has been ready once. */
  void awaitReady(List<Node> nodes) {
    List<Node> waiting = new ArrayList<>(nodes);
    for (int probes = 0; !waiting.isEmpty(); probes++) {
      assertTrue(probes < 1_000, "a node never became ready");
      network.run(200);
      waiting.removeIf(node -> node.consensus.ready());
    }
  }

  /** Closes the nodes together and returns how long that took. */
  long leave(List<Node> nodes) {
    long start = network.now();
    nodes.stream().map(node -> network.leave(node, HANDOVER_MILLIS)).toList().forEach(this::await);
    return network.now() - start;
  }

  /** Checks that every node sees all entries, and that this took no recovery. */
  void assertIntact(long entries) {
    for (Node node : network.up()) {
      assertEquals(entries, size(node));
      assertEquals(1, node.consensus.status().group().group().succession(), "the quorum was lost");
    }
  }
}
